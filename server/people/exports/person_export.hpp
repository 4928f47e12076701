// A copy of everything that a league stores about one person.
#pragma once

#include "messages/league/privacy/person_queries.hpp"
#include "server/people/people_directory.hpp"

#include <nlohmann/json.hpp>

#include <set>
#include <string>
#include <string_view>

namespace touchline::people {

/// The most texts that one request can add to a copy. Their ids must fit into its address.
inline constexpr size_t max_included_texts = 500;

/// Has `league`, `exported`, `person`, `details`, the lists of rows in `summary`, and `records`.
/// Of the person's mentions it has those that are linked to them, and those whose ids are in
/// `included`. Other people's names and details are masked. It reads all of the league's records.
tl::expected<nlohmann::json, refusal> export_person(const storage::store& from,
                                                    const people_directory& directory,
                                                    const person& who, int64_t now_ms,
                                                    const std::set<std::string>& included = {});

/// For an administrator: an export without `records`, but with `mentions` and `namesakes`. Its
/// texts are all that are probably about the person. It reads only the entities that have them.
tl::expected<PersonDetails, refusal> describe_person(const storage::store& from,
                                                     const people_directory& directory,
                                                     const person& who, int64_t now_ms);

/// In the form of an export.
nlohmann::json details_json(const PersonDetails& details);

/// An export as one HTML page that needs no other file. `language` is a tag such as "de".
std::string export_html(const nlohmann::json& exported, std::string_view language);

/// An export's summary as text for a terminal.
std::string export_text(const nlohmann::json& exported);

} // namespace touchline::people
#include "server/people/person_messages.hpp"
