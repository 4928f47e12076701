// What every match must be like. The rules about what can still change are in season_barriers.cpp.
#include "actors/league/fixture_manager/invariants/season_invariants.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/cup_course.hpp"
#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/fixture_manager/invariants/leg_order.hpp"
#include "actors/league/fixture_manager/invariants/season_barriers.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/scorers.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "league/files/season_match.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <ranges>
#include <tuple>

namespace touchline::actors {

namespace {

// -- one match. `was` is the default instance for a new one ---------------------------------------

std::optional<phrase> check_match_teams(const season_change& change, const Fixture& was,
                                        const Fixture& is) {
  if (change.earlier(is) && is.home() == was.home() && is.away() == was.away())
    return std::nullopt;
  for (const auto* team : {&is.home(), &is.away()})
    if (!change.has_team(*team))
      return no_such_team(change.before().season(), *team);
  if (is.home() == is.away())
    return plays_itself(team_name_in(change.before().teams(), is.home()));
  return std::nullopt;
}

/// Only the play-offs' draw and a cup's bracket decide which knock-out matches there are.
std::optional<phrase> check_match_kind(const Fixture& was, const Fixture& is) {
  if (is.play_off() != was.play_off() || is.decider() != was.decider()
      || (is.play_off() && (is.home() != was.home() || is.away() != was.away())))
    return "A play-off or decider cannot become another kind of match, and the teams of a play-off "
           "cannot be changed.";
  const auto place_of = [](const Fixture& x) {
    return std::tuple{x.stage(), x.tie(), x.group(), x.leg(), is_superseded(x)};
  };
  if (place_of(is) != place_of(was)
      || (is.stage() > 0
          && (!has_same_teams(is, was) || is.state() == REMOVED || is_superseded(is))))
    return "A cup's bracket decides which matches it has, so their teams and places cannot be "
           "restored. Undo the result or the draw that changed them.";
  return std::nullopt;
}

std::optional<phrase> check_match_state(const season_change& change, const Fixture& was,
                                        const Fixture& is) {
  const auto fits_score = is.state() == SCHEDULED || is.state() == ABANDONED;
  const auto is_valid = FixtureState_IsValid(is.state()) && is.state() != PLAYED
                        && is.state() != AWARDED && (fits_score || !is.has_score());
  const auto has_changed = is.state() != was.state() || is.has_score() != was.has_score();
  if (has_changed && !is_valid)
    return "A match with a score must be SCHEDULED or ABANDONED. A match without one can also be "
           "POSTPONED, VOID or REMOVED.";
  if (is.play_off() && is.state() == VOID)
    return play_off_needs_winner(change.before(), is);
  if (!is.date().empty() || is.time().empty() || (was.date().empty() && is.time() == was.time()))
    return std::nullopt;
  if (!change.earlier(is))
    return time_needs_date();
  return phrase("match.time-without-date",
                "{match} has no date. Enter a date as well as the kick-off time.",
                {{"match", match_phrase(change.before().teams(), is)}});
}

bool is_possible_score(const Score& x) {
  return std::max(x.home(), x.away()) <= max_goals && Award_IsValid(x.award())
         && std::max(x.shootout_home(), x.shootout_away()) <= league::max_shoot_out_goals;
}

std::optional<phrase> check_match_score(const season_change& change, const Fixture& was,
                                        const Fixture& is) {
  const auto& season = change.before();
  const auto is_on_record = [&was](const Score& x) {
    return (was.has_score() && is_same_score(x, was.score()))
           || (was.has_former_score() && is_same_score(x, was.former_score()));
  };
  // A shoot-out that is on record may stay after the rules have changed.
  const auto may_shoot_out = has_league_shoot_outs(change.rules()) || has_shoot_out(was.score());
  const auto check = [&](const Score& x, bool counts) -> std::optional<phrase> {
    if (is_on_record(x) && (!counts || was.has_score() || is_void(was)))
      return std::nullopt;
    if (counts || has_shoot_out(x))
      if (auto wrong = check_shoot_out(is, x, may_shoot_out, season.teams()))
        return wrong;
    if (!is_possible_score(x))
      return too_many_goals();
    if (is.play_off() && counts && x.award() != BY_GOALS)
      return phrase("play-off.walkover", "A play-off cannot be recorded as a walkover. Enter a "
                                         "score that decides it, such as 3-0.");
    const auto& rounds = season.cup().format().rounds();
    if (x.extra_time() && is.tie() > 0 && std::cmp_less(is.stage() - 1, rounds.size())
        && !rounds[static_cast<int>(is.stage()) - 1].rules().extra_time())
      return extra_time_not_played(match_phrase(season.teams(), is));
    return std::nullopt;
  };
  if (auto wrong = is.has_score() ? check(is.score(), true) : std::nullopt)
    return wrong;
  return is.has_former_score() ? check(is.former_score(), false) : std::nullopt;
}

std::optional<phrase> check_match_values(const season_change& change, const Fixture& is) {
  const auto* earlier = change.earlier(is);
  const auto& was = earlier ? *earlier : Fixture::default_instance();
  if (auto wrong = check_match_teams(change, was, is))
    return wrong;
  if (auto wrong = earlier ? check_match_kind(was, is) : std::nullopt)
    return wrong;
  if (auto wrong = check_match_state(change, was, is))
    return wrong;
  return check_match_score(change, was, is);
}

/// A decision about a division's rules or teams may open such a match, because `go_on` then voids
/// or awards it again.
std::optional<refusal> check_opponents_remain(const season_change& change, const Fixture& is) {
  const auto* was = change.earlier(is);
  if (!was || is_open(*was) || !is_open(is))
    return std::nullopt;
  const auto& rules = change.rules();
  const auto has_left
    = rules.cup()
        ? is_struck(rules, is) || (change.cancels_withdrawal() && has_withdrawn_team(rules, is))
        : is_struck(rules, is) && is_void(*was) && !change.has_rules() && !change.moves_team();
  if (!has_left)
    return std::nullopt;
  return refusal{CONFLICT, phrase("match.team-withdrawn",
                                  "{match} cannot be played, because one of the teams has "
                                  "withdrawn. Undo that withdrawal first.",
                                  {{"match", match_phrase(change.before().teams(), is)}})};
}

// -- several matches ------------------------------------------------------------------------------

/// A cup's ties are checked with its bracket.
std::optional<refusal> check_play_off_ties(const season_change& change) {
  const auto has_other_result = [&change](const Fixture* x) {
    return x->play_off() && change.earlier(*x) && !has_same_score(*x, *change.earlier(*x));
  };
  if (std::ranges::none_of(change.matches() | std::views::values, has_other_result))
    return std::nullopt;
  const auto& season = change.before();
  google::protobuf::RepeatedPtrField<Fixture> play_offs;
  for (const auto& x : season.fixtures())
    if (x.play_off())
      *play_offs.Add() = change.later(x);
  const auto& qualifiers = season.qualifiers();
  return check_ties(change, model_of_play_offs({qualifiers.begin(), qualifiers.end()}, play_offs));
}

/// Teams meet more often than the rules say only on purpose, and so never through an undo. `go_on`
/// corrects the meetings of a team that returns.
std::optional<refusal> check_meeting_counts(const season_change& change) {
  const auto& season = change.before();
  if (change.kind() == decision_kind::ordinary || change.cancels_withdrawal()
      || !std::ranges::equal(change.rules().expelled(), season.rules().expelled()))
    return std::nullopt;
  FixtureManagerEvent::Changed returning;
  for (const auto* x : change.matches() | std::views::values)
    *returning.add_fixtures() = *x;
  if (matches_for_return(season, change.rules(), returning).fixtures().empty())
    return std::nullopt;
  return refusal{CONFLICT, phrase("season.undo-meetings-changed",
                                  "The number of times that teams play each other has changed "
                                  "since then. Undo that rule change first.")};
}

} // namespace

std::optional<refusal> check_invariants(const season_change& change) {
  if (auto barrier = check_rule_barriers(change))
    return barrier;
  for (const auto* match : change.matches() | std::views::values) {
    if (auto wrong = check_match_values(change, *match))
      return refusal{INVALID_ARGUMENT, *wrong};
    if (auto barrier = check_match_barriers(change, *match))
      return barrier;
    if (auto wrong = check_opponents_remain(change, *match))
      return wrong;
  }
  for (const auto check : {check_play_off_ties, check_meeting_counts, check_leg_order})
    if (auto wrong = check(change))
      return wrong;
  return std::nullopt;
}

} // namespace touchline::actors
