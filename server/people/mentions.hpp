// The texts that may be about one person. A copy of their data and their erasure both use this
// list.
#pragma once

#include "server/people/name_finder.hpp"
#include "server/people/people_directory.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace touchline::nodes {
struct stored_text;
} // namespace touchline::nodes

namespace touchline::storage {
class store;
} // namespace touchline::storage

namespace touchline::people {

/// A list shows this many mentions. An erasure takes the suggested action on the others.
inline constexpr size_t max_listed_mentions = 2'000;

enum class mention_action : uint8_t { keep, remove_name, remove };

/// It refers to its list, and to the directory that it was found in.
struct mention {
  /// Stays the same for as long as the text does.
  std::string id;
  std::string tenant;
  const nodes::stored_text* stored = nullptr;
  /// The same name or detail where it is stored without its holder's id; may be null.
  const nodes::stored_text* unkeyed = nullptr;
  /// Never `other_person`.
  word_match match = word_match::part_of_name;
  /// The person's names and details in the text.
  std::vector<text_cut> cuts;
  /// The text is a field of the person's own record, such as the reason for their suspension.
  bool is_linked = false;
  /// Somebody else whom the text is probably about; may be null.
  const person* other = nullptr;
  /// What an erasure does with it.
  mention_action action = mention_action::keep;
};

struct mention_list {
  /// The most certain come first, and then the oldest.
  std::vector<mention> mentions;
  /// By tenant: how the runtime recognises the person, with all of their details.
  std::map<std::string, ErasureSubject> subjects;
  /// What the mentions point to.
  std::vector<std::shared_ptr<const std::vector<nodes::stored_text>>> texts;
};

/// Everybody else who has or had one of the person's names.
std::vector<const person*> namesakes_of(const people_directory& directory, const person& who);

/// `also` has further words to look for. Each mention has its suggested action.
mention_list find_mentions(const storage::store& from, const people_directory& directory,
                           const person& who, const std::vector<std::string>& also = {});

/// The bytes that an action removes from the text.
std::vector<text_cut> cuts_for(const mention& found, mention_action action);

/// What an action leaves of the text.
std::string text_after(const mention_list& list, const mention& found, mention_action action);

/// CONFLICT if one of the ids is not in the list.
std::optional<refusal> check_mention_ids(const mention_list& list,
                                         const std::set<std::string>& ids);

} // namespace touchline::people
