#include "league/cups/tie.hpp"

namespace touchline::cups {

namespace {

using league::award;
using league::shoot_out_winner;

tie_leg leg_at(std::span<const tie_leg> legs, std::size_t leg) {
  return leg < legs.size() ? legs[leg] : tie_leg{};
}

bool is_awarded(const tie_leg& leg) {
  return leg.result && leg.result->awarded != award::by_goals;
}

bool has_shoot_out(const tie_leg& leg) {
  return leg.result && leg.result->shoot_out != shoot_out_winner::none;
}

void add_goals(const tie_leg& leg, tie_verdict& verdict) {
  if (!leg.result)
    return;
  verdict.first_goals += leg.is_first_at_home ? leg.result->home_goals : leg.result->away_goals;
  verdict.second_goals += leg.is_first_at_home ? leg.result->away_goals : leg.result->home_goals;
}

tie_verdict won_by(tie_verdict verdict, tie_decision how, bool first) {
  verdict.decision = how;
  verdict.first_wins = first;
  verdict.second_wins = !first;
  return verdict;
}

tie_verdict with_problem(tie_verdict verdict, tie_problem problem, std::size_t leg) {
  verdict.problem = problem;
  verdict.problem_leg = leg;
  return verdict;
}

tie_verdict awarded_in(tie_verdict verdict, const tie_leg& leg) {
  verdict.decision = tie_decision::award;
  if (leg.result->awarded == award::nobody)
    return verdict;
  verdict.ruling = leg.result->ruling;
  return won_by(verdict, tie_decision::award,
                (leg.result->awarded == award::home) == leg.is_first_at_home);
}

/// Ends a tie after its last match. `away_lead` is the first team's lead in away goals.
tie_verdict after_last_match(const tie_verdict& verdict, const tie_leg& last, std::size_t leg,
                             int away_lead) {
  const auto lead = verdict.first_goals - verdict.second_goals;
  if (lead == 0 && away_lead == 0) {
    if (!has_shoot_out(last))
      return with_problem(verdict, tie_problem::needs_shoot_out, leg);
    return won_by(verdict, tie_decision::penalties,
                  (last.result->shoot_out == shoot_out_winner::home) == last.is_first_at_home);
  }
  if (has_shoot_out(last))
    return with_problem(verdict, tie_problem::shoot_out_not_needed, leg);
  return lead != 0 ? won_by(verdict, tie_decision::goals, lead > 0)
                   : won_by(verdict, tie_decision::away_goals, away_lead > 0);
}

tie_verdict judge_with_replays(std::span<const tie_leg> legs, std::size_t replays) {
  for (std::size_t number = 0;; ++number) {
    const auto leg = leg_at(legs, number);
    tie_verdict verdict{.legs = number + 1};
    if (leg.is_void)
      return with_problem(verdict, tie_problem::cannot_be_void, number);
    if (!leg.result)
      return verdict;
    add_goals(leg, verdict);
    if (is_awarded(leg))
      return awarded_in(verdict, leg);
    if (number == replays || verdict.first_goals != verdict.second_goals)
      return after_last_match(verdict, leg, number, 0);
    if (has_shoot_out(leg))
      return with_problem(verdict, tie_problem::shoot_out_too_early, number);
  }
}

int lead_in_away_goals(const tie_leg& leg) {
  return leg.is_first_at_home ? -leg.result->away_goals : leg.result->away_goals;
}

tie_verdict judge_two_legs(const tie_leg& first, const tie_leg& second, bool away_goals) {
  tie_verdict verdict{.legs = 2};
  add_goals(first, verdict);
  add_goals(second, verdict);
  if (first.is_void && second.is_void)
    return with_problem(verdict, tie_problem::cannot_be_void, 1);
  if (second.result && !first.result && !first.is_void)
    return with_problem(verdict, tie_problem::first_leg_missing, 1);
  if (is_awarded(second))
    return awarded_in(verdict, second);
  if (is_awarded(first)) {
    verdict.legs = second.result || second.is_void ? 2 : 1;
    return awarded_in(verdict, first);
  }
  if (second.is_void)
    return first.result ? after_last_match(verdict, first, 0, 0) : verdict;
  if (has_shoot_out(first))
    return with_problem(verdict, tie_problem::shoot_out_too_early, 0);
  if (!second.result)
    return verdict;
  const auto counts_away_goals = away_goals && first.result;
  return after_last_match(verdict, second, 1,
                          counts_away_goals ? lead_in_away_goals(first) + lead_in_away_goals(second)
                                            : 0);
}

} // namespace

match_result match_result::reversed() const {
  const auto other_side = []<class Side>(Side x) {
    if (x == Side::home)
      return Side::away;
    return x == Side::away ? Side::home : x;
  };
  return {away_goals, home_goals, other_side(awarded), other_side(shoot_out), ruling};
}

tie_verdict judge_tie(const tie_rules& rules, std::span<const tie_leg> legs) {
  if (rules.format == tie_format::two_legs)
    return judge_two_legs(leg_at(legs, 0), leg_at(legs, 1), rules.away_goals);
  return judge_with_replays(legs, rules.format == tie_format::replay ? rules.replays : 0);
}

} // namespace touchline::cups
