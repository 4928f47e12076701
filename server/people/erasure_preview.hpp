// What erasing a person would remove and keep.
#pragma once

#include "server/people/people_directory.hpp"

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
  /// Free text that is struck.
  std::vector<std::string> texts;
  /// Free text with only a part of the name, which is kept.
  std::vector<std::string> possible_texts;
  /// User names, keys and names of other things that contain the name, which are kept.
  std::vector<std::string> kept;
  std::vector<std::string> deleted_accounts;
  /// Accounts that stay, without the person's name and details.
  std::vector<std::string> shared_accounts;
  /// The teams whose squads the person leaves.
  std::vector<std::string> squads;
  /// Occurrences beyond `max_person_findings`, which are erased but not listed.
  uint64_t omitted = 0;
};

/// `also` is as in `erasure_request`. It reads all of the league's records.
tl::expected<erasure_preview, refusal> preview_erasure(const storage::store& from,
                                                       const people_directory& directory,
                                                       const person& who,
                                                       const std::vector<std::string>& also);

/// Why these words cannot be used in `also`, if so.
std::optional<refusal> check_further_words(const std::vector<std::string>& also);

/// The most entries in `also`.
inline constexpr size_t max_further_words = 32;

} // namespace touchline::people
