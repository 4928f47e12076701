// What has happened in the demo league's season so far.
#pragma once

#include "messages/league/matches/fixtures.hpp"
#include "server/shared/reads/season_client.hpp"

#include <string>

namespace touchline::demo {

/// The scope of the demo's command ids.
inline const std::string scope = "demo";

/// The team of the account `official`.
inline constexpr const char* own_team = "red-lion";

/// A made-up result with its scorers. It is the same in every demo.
ResultCreate result_of(const FixtureList& list, const Fixture& match);

/// Sends the results of a division up to the date `today`. In the top division it also leaves some
/// work: missing results, a dispute, a postponed match, a request and referee appointments.
void play_until(server::season_client& client, const FixtureList& list, const std::string& today);

} // namespace touchline::demo
