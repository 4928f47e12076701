// Which match of a season each match of a file is.
#pragma once

#include "league/files/season_file.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/values.hpp"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace touchline::nodes {

/// For each match of the file its place among the fixtures; nothing for a new one. The fixture may
/// have the other team as its hosts.
/// @param file with the keys that the league has for its teams
std::vector<std::optional<size_t>> match_fixtures(const league::season_file& file,
                                                  std::span<const Fixture> fixtures,
                                                  const SeasonRules& rules);

/// The few matches that a list lacks, as "Ash v Cob"; none when it is whole, or far from it.
std::vector<std::string> missing_matches(std::span<const Fixture> fixtures,
                                         const FixtureList& season);

} // namespace touchline::nodes
