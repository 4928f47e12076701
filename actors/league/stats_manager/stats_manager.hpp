// The stats manager of a season: the league table, form, home and away records, top scorers,
// transfers. Play-offs and deciders count for none of them, but a decider orders its two teams.
// Address: stats-manager/LEAGUE/SEASON.
#pragma once

#include "actors/league/stats_manager/stats_manager.pb.h"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/competitions/cups.hpp"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/competitions/forecasts.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/scorers.hpp"
#include "messages/league/site/site.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// Results that a team's form shows.
inline constexpr size_t form_length = 5;
/// Scorers that an answer lists.
inline constexpr size_t max_top_scorers = 100;
/// Earlier lists of scorers that are kept of each match: as many as decisions can be taken back.
inline constexpr int max_earlier_scorers = 16;
/// How often a node plays the rest of a season for one forecast, at most.
inline constexpr uint32_t max_forecast_runs = 10'000;
/// Days whose matches one forecast has.
inline constexpr uint32_t max_forecast_days = 400;
/// Results that one forecast assumes.
inline constexpr int max_assumed_results = 500;

/// The context "stats-manager".
struct stats_manager {
  static constexpr std::string_view kind = "stats-manager";
  using state = StatsManagerState;
  using event = StatsManagerEvent;
  using messages = message_list<InfoFixtureListGenerated, InfoFixtureCompleted, InfoFixtureChanged,
                                InfoSeasonChanged, LeagueTableUpdateStats, LeagueTableUpdateData,
                                InfoPlayerTransferredIn, InfoPlayerTransferredOut, LeagueTableGet,
                                StatsGet, GoalList, ForecastGet, ForecastQualityGet, CupForecastGet,
                                LeagueTableCheck, CupTablesUpdate, ScorersUpdate>;
  using cached_reads = message_list<LeagueTableGet, StatsGet>;

  /// A team has its fixtures: gives it a row.
  static decided<event> decide(const state&, const InfoFixtureListGenerated&, const header&);

  /// A fixture was completed: remembers who scored, unless it was a play-off, or a correction is
  /// known. A correction that says nothing of the scorers leaves those that have room in its score;
  /// a result that counts again has those that it had.
  static decided<event> decide(const state&, const InfoFixtureCompleted&, const header&);

  /// Replaces the scorers of the teams that it names, and keeps those of the other team.
  static decided<event> decide(const state&, const ScorersUpdate&, const header&);

  /// A match was moved, or its result was taken back: that one counts no more.
  static decided<event> decide(const state&, const InfoFixtureChanged&, const header&);

  /// The season has other rules, or takes more or fewer results.
  static decided<event> decide(const state&, const InfoSeasonChanged&, const header&);

  /// Counts a result, or replaces one that was corrected; a play-off changes nothing, nor does a
  /// result whose correction came before it.
  static decided<event> decide(const state&, const LeagueTableUpdateStats&, const header&);

  /// Renames a row, unless it has a newer name.
  static decided<event> decide(const state&, const LeagueTableUpdateData&, const header&);

  /// A player came to a team: counts it. A team that is not in the season changes nothing.
  static decided<event> decide(const state&, const InfoPlayerTransferredIn&, const header&);

  /// A player left a team: counts it. A team that is not in the season changes nothing.
  static decided<event> decide(const state&, const InfoPlayerTransferredOut&, const header&);

  /// Keeps a cup's group tables, which leaguetable.get returns in place of a division's table.
  static decided<event> decide(const state&, const CupTablesUpdate&, const header&);

  static decided<event> decide(const state&, const LeagueTableGet&, const header&);
  static decided<event> decide(const state&, const StatsGet&, const header&);

  /// The scorers of each match that has some.
  static decided<event> decide(const state&, const GoalList&, const header&);

  /// Whether the season has such a forecast. It is made beside the actors, by server/forecasts/.
  static decided<event> decide(const state&, const ForecastGet&, const header&);
  static decided<event> decide(const state&, const ForecastQualityGet&, const header&);
  static decided<event> decide(const state&, const CupForecastGet&, const header&);

  /// Confirms to a league that the season's earlier messages have been handled.
  static decided<event> decide(const state&, const LeagueTableCheck&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
