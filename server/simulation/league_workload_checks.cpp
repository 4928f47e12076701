// The league's invariants after a simulation: teams and money add up, and the table matches the
// results.
#include "actors/league/season_rules.hpp"
#include "actors/league/stats_manager/stats_manager.pb.h"
#include "messages/league/competitions/tables.hpp"
#include "server/history/audit/audit.hpp"
#include "server/simulation/league_workload.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

namespace {

void check_audit(simulated::simulated_cluster& cluster) {
  auto audits = audit_store(cluster.node(1).disk());
  if (!audits) {
    cluster.report(audits.error());
    return;
  }
  for (auto& audit : *audits) {
    for (auto& problem : audit.problems)
      cluster.report(problem);
    for (auto& [currency, money] : audit.money)
      if (!money.adds_up() || money.paid_by_sponsors == 0 || money.on_the_way != 0)
        cluster.report("The money in " + currency + " does not add up.");
  }
}

void check_table(simulated::simulated_cluster& cluster, const league_workload& played) {
  auto state = stored_entities{cluster.node(1).disk()}.state<actors::StatsManagerState>(
    "stats-manager/" + played.league() + '/' + played.season());
  if (!state || !played.table()) {
    cluster.report(state ? "The table could not be read:" + played.open_commands()
                         : state.error().text.text());
    return;
  }
  auto rules = actors::to_league_rules(state->rules(), state->teams());
  if (!rules) {
    cluster.report(rules.error());
    return;
  }
  league::table counted{static_cast<size_t>(state->teams_size())};
  for (auto& [teams, score] : played.scores()) {
    auto home = actors::index_of_team(state->teams(), teams.first);
    auto away = actors::index_of_team(state->teams(), teams.second);
    if (!home || !away) {
      cluster.report("A team in the division is missing from its table.");
      return;
    }
    counted.add(actors::to_league_result(*home, *away, score));
  }
  auto teams = state->teams();
  for (auto& team : teams)
    team.set_name(played.team_names().at(team.team()));
  LeagueTable expected;
  actors::add_standings(counted.standings(*rules), teams, *expected.mutable_rows());
  LeagueTable found;
  *found.mutable_rows() = played.table()->rows();
  if (found.SerializeAsString() != expected.SerializeAsString() || !played.table()->complete())
    cluster.report("The table does not match the results: " + found.ShortDebugString()
                   + " instead of " + expected.ShortDebugString());
}

} // namespace

void league_workload::check() {
  check_audit(cluster_);
  check_table(cluster_, *this);
}

} // namespace touchline::server
