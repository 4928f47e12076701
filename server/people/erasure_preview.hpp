// What erasing a person would remove and keep.
#pragma once

#include "server/people/person_erasure.hpp"

#include <nlohmann/json.hpp>

#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace touchline::people {

struct erasure_preview {
  std::string replacement;
  std::set<std::string> names;
  /// Dates of birth and contacts, including earlier ones.
  std::set<std::string> details;
  /// As from `mentions_json`, with the action that the request takes on each.
  nlohmann::json mentions = nlohmann::json::array();
  /// The mentions that are removed or shortened.
  std::vector<std::string> texts;
  /// The mentions that are kept.
  std::vector<std::string> possible_texts;
  /// User names, keys and names of other things that contain the name, which are kept.
  std::vector<std::string> kept;
  /// For each of those, its `text` and its `place_json`.
  nlohmann::json kept_names = nlohmann::json::array();
  std::vector<std::string> deleted_accounts;
  /// Accounts that stay, without the person's name and details.
  std::vector<std::string> shared_accounts;
  /// The teams whose squads the person leaves.
  std::vector<std::string> squads;
  /// Occurrences beyond `max_person_findings` and `max_listed_mentions`, which are not listed.
  uint64_t omitted = 0;
};

/// `can_edit` is from `can_edit_texts`. It reads all of the league's records.
tl::expected<erasure_preview, refusal> preview_erasure(const storage::store& from,
                                                       const people_directory& directory,
                                                       const person& who,
                                                       const erasure_request& request,
                                                       bool can_edit);

/// Why these words cannot be used in `also`, if so.
std::optional<refusal> check_further_words(const std::vector<std::string>& also);

/// The most entries in `also`.
inline constexpr size_t max_further_words = 32;

} // namespace touchline::people
