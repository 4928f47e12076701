// The teams, rounds and dates of a simulated pyramid's cup in one season.
#pragma once

#include "messages/league/competitions/cups.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "server/shared/settings/pyramid_configuration.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// The pyramid's key with the number 101.
std::string key_of_simulated_cup(const pyramid_configuration& config);

/// The command that creates the cup. `divisions` are the season's fixture lists, from the top tier
/// down. The cup's dates are spread between their first and last match, on dates without league
/// matches wherever possible.
/// @pre `config` has a cup whose rounds `count_cup_rounds` can count
CupCreate plan_simulated_cup(const pyramid_configuration& config,
                             const std::vector<FixtureList>& divisions);

} // namespace touchline::server
