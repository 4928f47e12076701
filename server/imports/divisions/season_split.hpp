// A file's league that is divided, in the terms of the fixture manager, which divides a season by
// its table and draws the matches of the parts.
#pragma once

#include "league/files/season_file.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/values.hpp"

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace touchline::server {

/// The part of each team that plays after the split, by its key; empty when there is no split.
std::map<std::string, size_t> split_parts(const league::season_file& file);

/// The rule that divides the season as the file does, or why there is none.
/// @param season its teams, its rules and the matches that it has
tl::expected<Split, phrase> split_rule(const league::season_file& file, const FixtureList& season);

/// What takes half of the points that the teams had at the split.
std::vector<Adjustment> halved_points(const league::season_file& file, const FixtureList& season);

/// The open matches that a divided season has drawn for teams that, by the file, do not meet again.
std::vector<const Fixture*> drawn_in_vain(const league::season_file& file,
                                          std::span<const Fixture> fixtures);

} // namespace touchline::server
