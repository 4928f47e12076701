// What replays and simulations share: the sponsors and squad rules first, and the table last.
#pragma once

#include "messages/league/clubs/sponsors.hpp"
#include "server/imports/plan_sender.hpp"
#include "server/seasons/season_plan.hpp"

namespace touchline::server {

/// How a season was played.
struct played_season {
  LeagueTable table;
  Sponsors sponsors;
  /// Results that were sent now, and that had been recorded before.
  uint32_t played_now = 0;
  uint32_t recorded_before = 0;
  /// Of a season that came from a file.
  update_report report;
  /// Set for a cup, whose `table` and `sponsors` are empty.
  std::optional<Cup> cup;
};

/// Creates a division's sponsors and sets its squad rules, unless it has them.
/// @param scope as for `command_id`
tl::expected<void, refusal> prepare_league(season_client& client, const std::string& scope,
                                           const season_plan& plan);

/// `played` with the division's table and sponsors.
tl::expected<played_season, refusal> with_table(season_client& client, const season_update& plan,
                                                played_season played);

} // namespace touchline::server
