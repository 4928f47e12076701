#include "actors/league/match_desk/later_scorers.hpp"

#include "actors/league/match_desk/referee_reports.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/matches/scorers.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

/// Replaces the scorers of `teams`. The fixture manager checks the score, because only it knows
/// what becomes of a result that is still on its way.
template <class Report>
void send_scorers(const DeskMatch& match, const Report& report,
                  const google::protobuf::RepeatedPtrField<std::string>& teams, const header& head,
                  decision<MatchDeskEvent>& result) {
  if (!head.allows(3) || !(match.fixture().has_score() || match.settling()) || teams.empty())
    return;
  ScorersSettle message;
  message.set_league(report.league());
  message.set_season(report.season());
  message.set_number(report.number());
  *message.mutable_score() = report.score();
  *message.mutable_teams() = teams;
  for (const auto& goal : report.goals())
    if (std::ranges::count(teams, goal.team()) > 0)
      *message.add_goals() = goal;
  result.send(std::move(message));
}

template <class Report>
bool names_scorer_for(const Report& report, const std::string& team) {
  return std::ranges::count(report.goals(), team, &Goal::team) > 0;
}

} // namespace

google::protobuf::RepeatedPtrField<std::string> teams_with_scorers(const ResultReport& report) {
  google::protobuf::RepeatedPtrField<std::string> teams;
  if (report.without_goals() || names_scorer_for(report, report.team()))
    *teams.Add() = report.team();
  return teams;
}

google::protobuf::RepeatedPtrField<std::string> teams_with_scorers(const Fixture& match,
                                                                   const MatchReport& report) {
  google::protobuf::RepeatedPtrField<std::string> teams;
  for (const auto& team : {match.home(), match.away()})
    if (names_scorer_for(report, team)
        || std::ranges::count(report.teams_without_goals(), team) > 0)
      *teams.Add() = team;
  return teams;
}

void send_later_scorers(const DeskMatch& before, const DeskMatch& after, const ResultReport& report,
                        const header& head, decision<MatchDeskEvent>& result) {
  const auto away = report.team() == after.fixture().away();
  if (scorer_difference(after, away))
    return;
  auto counted = report;
  if (auto goals = prevailing_scorers(after, away, report.score()))
    *counted.mutable_goals() = std::move(*goals);
  send_scorers(before, counted, teams_with_scorers(report), head, result);
}

void send_later_scorers(const DeskMatch& match, const MatchReport& report, const header& head,
                        decision<MatchDeskEvent>& result) {
  send_scorers(match, report, teams_with_scorers(match.fixture(), report), head, result);
}

void send_decided_scorers(const DeskMatch& before, const MatchDeskState& desk,
                          decision<MatchDeskEvent>& result) {
  if (!before.referee_scorers().was_disputed())
    return;
  const auto& match = desk.matches(static_cast<int>(before.fixture().number()) - 1);
  const auto& fixture = match.fixture();
  if (!fixture.has_score() || is_same_score(fixture.score(), before.fixture().score()))
    return;
  const auto was_upheld = is_same_score(before.fixture().score(), before.referee_scorers().score());
  ScorersSettle message;
  for (const auto away : {false, true}) {
    auto goals = prevailing_scorers(match, away, fixture.score());
    if (const auto& club = away ? match.away_scorers() : match.home_scorers();
        was_upheld && club.has_score() && is_same_score(club.score(), fixture.score()))
      goals = club.goals();
    if (!goals)
      continue;
    message.add_teams(away ? fixture.away() : fixture.home());
    message.mutable_goals()->MergeFrom(*goals);
  }
  if (message.teams().empty())
    return;
  message.set_league(desk.league());
  message.set_season(desk.season());
  message.set_number(fixture.number());
  *message.mutable_score() = fixture.score();
  result.send(std::move(message));
}

} // namespace touchline::actors
