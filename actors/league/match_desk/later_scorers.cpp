#include "actors/league/match_desk/later_scorers.hpp"

#include "messages/league/matches/scorers.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

/// Replaces the scorers of each team for which `is_replaced` is true. The fixture manager checks
/// the score, because only it knows what becomes of a result that is still on its way.
template <class Report, class Filter>
void send_scorers(const DeskMatch& match, const Report& report, const header& head,
                  const Filter& is_replaced, decision<MatchDeskEvent>& result) {
  const auto& fixture = match.fixture();
  if (!head.allows(3) || !(fixture.has_score() || match.settling()))
    return;
  ScorersSettle message;
  for (const auto& team : {fixture.home(), fixture.away()})
    if (is_replaced(team))
      message.add_teams(team);
  if (message.teams().empty())
    return;
  message.set_league(report.league());
  message.set_season(report.season());
  message.set_number(report.number());
  *message.mutable_score() = report.score();
  for (const auto& goal : report.goals())
    if (is_replaced(goal.team()))
      *message.add_goals() = goal;
  result.send(std::move(message));
}

template <class Report>
bool names_scorer_for(const Report& report, const std::string& team) {
  return std::ranges::count(report.goals(), team, &Goal::team) > 0;
}

} // namespace

void send_later_scorers(const DeskMatch& match, const ResultReport& report, const header& head,
                        decision<MatchDeskEvent>& result) {
  const auto is_replaced = [&report](const std::string& team) {
    return team == report.team() && (report.without_goals() || names_scorer_for(report, team));
  };
  send_scorers(match, report, head, is_replaced, result);
}

void send_later_scorers(const DeskMatch& match, const MatchReport& report, const header& head,
                        decision<MatchDeskEvent>& result) {
  const auto is_replaced = [&report](const std::string& team) {
    return names_scorer_for(report, team)
           || std::ranges::count(report.teams_without_goals(), team) > 0;
  };
  send_scorers(match, report, head, is_replaced, result);
}

} // namespace touchline::actors
