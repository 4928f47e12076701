// A copy of everything that a league stores about one person.
#pragma once

#include "server/people/people_directory.hpp"

#include <nlohmann/json.hpp>

#include <string>
#include <string_view>

namespace touchline::people {

/// A person as lists show them.
nlohmann::json person_json(const person& who);

/// Has `league`, `exported`, `person`, `details`, the lists of rows in `summary`, and `records`.
/// Other people's names and details are masked. It reads all of the league's records.
tl::expected<nlohmann::json, refusal> export_person(const storage::store& from,
                                                    const people_directory& directory,
                                                    const person& who, int64_t now_ms);

/// An export as one HTML page that needs no other file. `language` is a tag such as "de".
std::string export_html(const nlohmann::json& exported, std::string_view language);

/// An export's summary as text for a terminal.
std::string export_text(const nlohmann::json& exported);

} // namespace touchline::people
