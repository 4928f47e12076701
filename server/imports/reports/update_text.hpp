// What an import does, for people and programs.
#pragma once

#include "server/imports/divisions/season_update.hpp"

#include <nlohmann/json_fwd.hpp>

#include <string>

namespace touchline::server {

/// The report of an import as lines. Long lists are cut, with how many more there are.
std::string update_text(const season_update& update, bool is_preview,
                        const std::vector<std::string>& questions);

/// What taking an import back changed.
std::string undo_text(const update_report& report);

/// Sets the field `name`, and `name_phrase` if the text can be translated.
void put_phrase(nlohmann::json& into, const std::string& name, const phrase& text);

/// The report of an import as fields; lists are whole.
nlohmann::json update_json(const season_update& update);

/// The key of the season, or empty while the import is still asking for the dates that give it.
std::string reported_season(const season_update& update);

} // namespace touchline::server
