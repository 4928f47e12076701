// What the seasons of files are in the catalogue's messages.
#pragma once

#include "league/files/season_reader.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/values.hpp"

#include <tl/expected.hpp>

#include <string>

namespace touchline::server {

/// A league's key with the choices that differ from what the file says by itself: another choice,
/// another league.
std::string league_key(const league::season_file& file, const league::rule_choice& choice,
                       const league::rules& rules);

/// The rules of a season as its messages have them.
SeasonRules to_season_rules(const league::season_file& file, const league::rules& rules);

/// The result of a match that counts.
/// The shoot-out of a draw is included if the season has `league_shoot_outs`.
ResultCreate to_result(const league::season_file& file, const league::season_match& match,
                       bool league_shoot_outs = false);

/// The same between the teams with these keys.
ResultCreate to_result(const std::string& home, const std::string& away,
                       const league::season_match& match, bool league_shoot_outs = false);

} // namespace touchline::server
