#include "actors/league/match_desk/referee_reports.hpp"

#include "actors/league/compatibility/old_states.hpp"
#include "actors/league/match_desk/fines/card_terms.hpp"
#include "actors/league/match_desk/match_sides.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/privacy/shown_people.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

using scorer_list = google::protobuf::RepeatedPtrField<Goal>;

const ReportedScorers& club_scorers(const DeskMatch& match, bool away) {
  return away ? match.away_scorers() : match.home_scorers();
}

scorer_list goals_for_team(const scorer_list& goals, const std::string& team) {
  scorer_list result;
  for (const auto& goal : goals)
    if (goal.team() == team)
      *result.Add() = goal;
  return result;
}

/// Whether a report named or removed a team's scorers, at this score.
bool covers_team(const ReportedScorers& report, const std::string& team, const Score& score) {
  return std::ranges::count(report.teams(), team) > 0 && is_same_score(report.score(), score);
}

/// An own goal counts for no player, so its name does not matter.
bool has_same_scorer(const Goal& a, const Goal& b) {
  return a.own_goal() == b.own_goal()
         && (a.own_goal() || folded_name(a.player()) == folded_name(b.player()));
}

/// `items` without one match for each of `others`.
template <class List, class Comparison>
List unmatched_items(List items, const List& others, const Comparison& is_same) {
  for (const auto& other : others)
    if (const auto at = std::ranges::find_if(items, [&](auto& x) { return is_same(x, other); });
        at != items.end())
      items.erase(at);
  return items;
}

bool includes_scorers(const scorer_list& all, const scorer_list& part) {
  return unmatched_items(part, all, has_same_scorer).empty();
}

void remember_club_scorers(const MatchDeskEvent::Reported& reported, DeskMatch& match) {
  const auto& report = reported.report().report();
  const auto& team = team_of_side(match.fixture(), reported.away());
  const auto& referee = match.referee_scorers();
  ReportedScorers club;
  *club.mutable_score() = report.score();
  club.add_teams(team);
  *club.mutable_goals() = goals_for_team(report.goals(), team);
  club.set_overruled(covers_team(referee, team, report.score())
                     && !includes_scorers(club.goals(), goals_for_team(referee.goals(), team)));
  *(reported.away() ? match.mutable_away_scorers() : match.mutable_home_scorers())
    = std::move(club);
}

/// A corrected report with the same score keeps the scorers of a team that it does not mention.
void remember_referee_scorers(const MatchDeskEvent::Reported& reported, DeskMatch& match) {
  const auto& report = reported.report().report();
  const auto before = match.referee_scorers();
  auto& referee = *match.mutable_referee_scorers();
  referee.Clear();
  referee.set_account(reported.account());
  *referee.mutable_score() = report.score();
  referee.set_was_disputed(before.was_disputed() && is_same_score(before.score(), report.score()));
  for (const auto away : {false, true}) {
    const auto& team = team_of_side(match.fixture(), away);
    const auto is_named = std::ranges::count(reported.teams(), team) > 0;
    if (!is_named && !covers_team(before, team, report.score()))
      continue;
    const auto goals = goals_for_team(is_named ? report.goals() : before.goals(), team);
    referee.add_teams(team);
    referee.mutable_goals()->MergeFrom(goals);
    if (!is_named || !covers_team(club_scorers(match, away), team, report.score()))
      continue;
    auto& club = *(away ? match.mutable_away_scorers() : match.mutable_home_scorers());
    // Until there is a result the referee cannot have seen the club's list, so naming fewer
    // scorers is not meant to remove any.
    const auto completes = !reported.report().disputes() && includes_scorers(club.goals(), goals);
    club.set_overruled(!completes && !includes_scorers(goals, club.goals()));
  }
}

RefereeScore::Outcome outcome_of_score(const DeskMatch& match, const ReportedScorers& reported) {
  if (!match.fixture().has_score())
    return match.problem().empty() ? RefereeScore::PENDING : RefereeScore::NOT_SAVED;
  if (is_same_score(match.fixture().score(), reported.score()))
    return reported.was_disputed() ? RefereeScore::UPHELD : RefereeScore::SAVED;
  return match.has_referee() ? RefereeScore::DISPUTED : RefereeScore::OVERRULED;
}

} // namespace

void remember_scorers(const MatchDeskEvent::Reported& reported, DeskMatch& match) {
  if (!reported.account().empty())
    remember_referee_scorers(reported, match);
  else if (!reported.teams().empty())
    remember_club_scorers(reported, match);
}

void update_remembered_scorers(DeskMatch& match) {
  if (match.fixture().has_score()) {
    if (match.has_referee_scorers()
        && !is_same_score(match.fixture().score(), match.referee_scorers().score()))
      match.mutable_referee_scorers()->set_was_disputed(true);
    return;
  }
  if (match.settling())
    return;
  if (!match.has_referee())
    match.clear_referee_scorers();
  if (!match.has_home())
    match.clear_home_scorers();
  if (!match.has_away())
    match.clear_away_scorers();
}

std::optional<scorer_list> prevailing_scorers(const DeskMatch& match, bool away,
                                              const Score& score) {
  const auto& team = team_of_side(match.fixture(), away);
  if (!covers_team(match.referee_scorers(), team, score))
    return std::nullopt;
  auto goals = goals_for_team(match.referee_scorers().goals(), team);
  const auto& club = club_scorers(match, away);
  if (!covers_team(club, team, score) || club.overruled())
    return goals;
  // The club's list adds further scorers, and details that the referee did not give.
  auto rest = club.goals();
  for (auto& goal : goals) {
    const auto at = std::ranges::find_if(rest, [&](auto& x) { return has_same_scorer(x, goal); });
    if (at == rest.end())
      continue;
    at->MergeFrom(goal);
    goal = *at;
    rest.erase(at);
  }
  goals.MergeFrom(rest);
  return goals;
}

std::optional<ScorerDifference> scorer_difference(const DeskMatch& match, bool away) {
  const auto& club = club_scorers(match, away);
  if (!club.overruled())
    return std::nullopt;
  const auto& fixture = match.fixture();
  const auto& team = team_of_side(match.fixture(), away);
  const auto& score = fixture.has_score() ? fixture.score() : club.score();
  if (!covers_team(club, team, score) || !covers_team(match.referee_scorers(), team, score))
    return std::nullopt;
  ScorerDifference result;
  result.set_number(fixture.number());
  result.set_team(team);
  *result.mutable_club() = club.goals();
  *result.mutable_referee() = goals_for_team(match.referee_scorers().goals(), team);
  return result;
}

google::protobuf::RepeatedPtrField<Card> overruled_cards(
  const MatchSheet& before, const google::protobuf::RepeatedPtrField<Card>& cards) {
  return unmatched_items(before.from_clubs() ? before.cards() : before.overruled_cards(), cards,
                         is_same_booking);
}

std::optional<RefereeScore> referee_score(const DeskMatch& match, const std::string& account) {
  const auto reported
    = match.has_referee_scorers() ? match.referee_scorers() : old_referee_scorers(match);
  if (account.empty() || reported.account() != account)
    return std::nullopt;
  RefereeScore result;
  result.set_number(match.fixture().number());
  *result.mutable_score() = reported.score();
  *result.mutable_goals() = reported.goals();
  result.set_outcome(outcome_of_score(match, reported));
  return result;
}

} // namespace touchline::actors
