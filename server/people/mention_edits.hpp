// Turns what is to happen to each mention into the edits that an erasure stores.
#pragma once

#include "server/people/mentions.hpp"

#include <map>
#include <string>

namespace touchline::people {

/// The most edits in one erasure, which must fit into one message.
inline constexpr int max_text_edits = 10'000;

/// The administrator's choices, by the mention's id.
using mention_choices = std::map<std::string, mention_action>;

/// The choices for three lists of ids. INVALID_ARGUMENT if an id is in two of them.
tl::expected<mention_choices, refusal> choices_of(const std::vector<std::string>& keep,
                                                  const std::vector<std::string>& remove_name,
                                                  const std::vector<std::string>& remove);

/// Replaces the suggested actions. CONFLICT for an id that is not in the list.
std::optional<refusal> apply_choices(mention_list& list, const mention_choices& choices);

/// Sets the actions that an erasure takes before the upgrade is finished, when it cannot have
/// edits.
void use_default_actions(mention_list& list);

/// Adds an edit for each mention in the tenant whose action differs from the runtime's default.
std::optional<refusal> add_edits(ErasureSubject& to, const std::string& tenant,
                                 const mention_list& list);

} // namespace touchline::people
