// Compares champions, promotion and relegation before and after a team decision.
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/pyramid/pyramid.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/decisions/decision_draft.hpp"

#include <algorithm>
#include <map>

namespace touchline::server {

namespace {

/// Teams' names, sorted.
struct division_moves {
  std::vector<std::string> promoted;
  std::vector<std::string> relegated;
};

using league_moves = std::map<std::string, division_moves>;

/// The rollover knows about reprieves and barred teams. A division's own table says the rest.
league_moves moves_after(league_copy& league, const std::string& pyramid,
                         const leaving_team& team) {
  league_moves all;
  auto& own = all[team.league];
  const auto host = league.read<actors::pyramid>(pyramid).league().joined_to();
  const auto plan = league.rollover_plan(host.empty() ? pyramid : host, team.season);
  for (const auto& division : (plan ? *plan : RolloverPlan::default_instance()).divisions())
    for (const auto& x : division.teams())
      if (x.move() == PROMOTED || x.move() == RELEGATED) {
        auto& moves = all[x.from_league()];
        (x.move() == PROMOTED ? moves.promoted : moves.relegated).push_back(x.name());
      }
  if (!plan || plan->divisions_size() == 1) {
    const auto season = league.season(team.league, team.season);
    const auto summary = actors::division_outcome(season, team.league, team.season).summary();
    for (const auto& key : summary.promoted())
      own.promoted.push_back(team_name_in(season.teams(), key));
    for (const auto& key : summary.relegated())
      own.relegated.push_back(team_name_in(season.teams(), key));
  }
  for (auto& [key, moves] : all) {
    std::ranges::sort(moves.promoted);
    std::ranges::sort(moves.relegated);
  }
  return all;
}

struct division_change {
  std::string division;
  bool is_final = false;
  /// An unchanged outcome is mentioned only for a division that a team leaves.
  bool is_own = false;
};

void note_moves(decision_draft& draft, const division_change& where, bool is_promotion,
                const std::vector<std::string>& before, const std::vector<std::string>& after) {
  if (before == after && (after.empty() || !where.is_own))
    return;
  const auto list = [](const std::vector<std::string>& names) {
    return names.empty() ? phrase("decision.nobody", "no team")
                         : phrase("decision.teams", "{teams, list}", {{"teams", names}});
  };
  draft.note(
    decision_note::PROMOTION,
    phrase("decision.moves",
           "{up, select, true {Promoted} other {Relegated}} from {division}{final, select, "
           "true {} other { as the table stands}}: {after}{changed, select, true {, "
           "instead of {before}} other {, as before}}.",
           {{"up", is_promotion},
            {"division", where.division},
            {"final", where.is_final},
            {"after", list(after)},
            {"changed", before != after},
            {"before", list(before)}}),
    before != after);
}

std::string leader_of(const actors::FixtureManagerState& season) {
  const auto outcome = actors::division_outcome(season, season.league(), season.season());
  return outcome.ranking().empty() ? std::string{}
                                   : team_name_in(season.teams(), outcome.ranking(0));
}

void note_leader(decision_draft& draft, const actors::FixtureManagerState& before,
                 const actors::FixtureManagerState& after) {
  const auto earlier = leader_of(before);
  const auto leader = leader_of(after);
  if (earlier != leader && !earlier.empty() && !leader.empty())
    draft.note(decision_note::PROMOTION,
               phrase("decision.leader",
                      "{team} {final, select, true {become champions of} other {go top of}} "
                      "{division}, instead of {earlier}.",
                      {{"team", leader},
                       {"final", after.completed()},
                       {"division", after.league_name()},
                       {"earlier", earlier}}),
               true);
}

/// One of the teams concerned, for its season. A team that only changes club can bar a promotion.
std::optional<leaving_team> first_playing_team(decision_draft& draft) {
  for (const auto& x : draft.leaving)
    if (!x.season.empty())
      return x;
  for (const auto& step : draft.reply.plan().steps())
    for (const auto& key : step.club_move().teams())
      if (const auto team = find_present_team(draft, key))
        if (auto playing = leaving_of(draft, **team); !playing.season.empty())
          return playing;
  return std::nullopt;
}

} // namespace

void note_promotion(decision_draft& draft, league_copy& before) {
  const auto first = first_playing_team(draft);
  if (!first)
    return;
  auto earlier = moves_after(before, draft.pyramid(), *first);
  auto later = moves_after(draft.league, draft.pyramid(), *first);
  for (const auto& [key, moves] : earlier)
    later.try_emplace(key);
  for (const auto& [key, moves] : later) {
    const auto& was = earlier[key];
    const auto is_own = std::ranges::contains(draft.leaving, key, &leaving_team::league);
    if (!is_own && was.promoted == moves.promoted && was.relegated == moves.relegated)
      continue;
    const auto season = draft.league.season(key, first->season);
    if (actors::is_unplayed_season(season))
      continue;
    if (is_own)
      note_leader(draft, before.season(key, first->season), season);
    const division_change where{season.league_name(), season.completed(), is_own};
    note_moves(draft, where, true, was.promoted, moves.promoted);
    note_moves(draft, where, false, was.relegated, moves.relegated);
  }
}

} // namespace touchline::server
