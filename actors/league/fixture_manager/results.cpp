// Results: recorded, corrected and taken back.
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/invariants/leg_order.hpp"
#include "actors/league/fixture_manager/invariants/season_invariants.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/rulings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/scorers.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/runtime/revision.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

/// Whether a result has a score that counts. `Message` is ResultCreate or ResultCorrect.
template <class Message>
bool counts(const Message& message) {
  return message.abandoned() == NOT_ABANDONED || message.abandoned() == STANDS;
}

template <class Message>
std::optional<phrase> check_score(const state& now, const Fixture& fixture,
                                  const Message& message) {
  const auto& score = message.score();
  if (!Abandonment_IsValid(message.abandoned()))
    return "`abandoned` must be STANDS, TO_BE_REPLAYED or ANNULLED.";
  if ((counts(message) && !message.has_score()) || score.home() > max_goals
      || score.away() > max_goals || !Award_IsValid(score.award()))
    return phrase("result.invalid-score",
                  "The score of {match} must be 0 to {most} goals for each team.",
                  {{"match", match_phrase(now.teams(), fixture)}, {"most", max_goals}});
  if (!counts(message) && (score.award() != BY_GOALS || !message.goals().empty()))
    return phrase(
      "result.abandoned-with-details",
      "The result of {match} will not count, so it cannot be a walkover or have scorers.",
      {{"match", match_phrase(now.teams(), fixture)}});
  if (auto wrong = check_scorers(fixture, score, message.goals()))
    return wrong;
  return check_decision(message.reason(), message.date());
}

/// The fixture that a result is for, or why it cannot be taken.
template <class Message>
tl::expected<const Fixture*, refusal> check_result(const state& now, const Message& message) {
  auto fixture = find_fixture(now, message.league(), message.season(), message.number(),
                              message.home(), message.away());
  if (!fixture)
    return fixture;
  if (is_superseded(**fixture))
    return tl::unexpected{*check_match_decidable(now, **fixture)};
  if (auto wrong = check_score(now, **fixture, message))
    return refuse(INVALID_ARGUMENT, *wrong);
  return fixture;
}

/// Whether the date of a message is that of a replay: a match cannot be abandoned in the future.
template <class Message>
bool names_replay_date(const state& now, const Message& message, const header& head) {
  return message.abandoned() == TO_BE_REPLAYED && message.date() > today_of(now, head);
}

/// Whether a message says what is recorded already, scorers apart.
template <class Message>
bool is_known(const state& now, const Fixture& fixture, const Message& message,
              const header& head) {
  switch (message.abandoned()) {
    case TO_BE_REPLAYED:
      if (fixture.has_score() || (!message.date().empty() && message.date() != fixture.date()))
        return false;
      return fixture.state() == ABANDONED
             || (!fixture.abandoned_on().empty() && is_scheduled(fixture)
                 && names_replay_date(now, message, head));
    case ANNULLED:
      return !fixture.has_score() && fixture.state() == VOID;
    default:
      return fixture.has_score() && is_same_score(fixture.score(), message.score())
             && (fixture.state() == ABANDONED) == (message.abandoned() == STANDS);
  }
}

/// The fixture with the result of a message.
template <class Message>
Fixture with_result(Fixture x, const Message& message) {
  if (!message.date().empty() && message.date() != x.date()) {
    remember_listed_slot(x);
    x.set_date(message.date());
  } else if (x.date().empty()) {
    x.set_date(x.postponed_from());
  }
  x.clear_postponed_from();
  x.clear_former_score();
  if (counts(message)) {
    *x.mutable_score() = message.score();
    x.set_state(message.abandoned() == STANDS ? ABANDONED : SCHEDULED);
  } else {
    if (message.has_score())
      *x.mutable_former_score() = message.score();
    else if (x.has_score())
      *x.mutable_former_score() = x.score();
    x.clear_score();
    x.set_state(message.abandoned() == ANNULLED ? VOID : ABANDONED);
  }
  clear_cause(x);
  x.set_reason(message.reason());
  x.set_revision(x.revision() + 1);
  return x;
}

/// The date of a cup match that gets a result without ever having had a date.
std::string default_date(const state& now, const Fixture& match, const header& head) {
  const auto* previous = previous_leg(now, match);
  return std::max(today_of(now, head), previous ? previous->date() : std::string{});
}

template <class Message>
decided<event> take_result(const state& now, const Message& message, const Fixture& fixture,
                           bool goals_kept, const header& head) {
  auto after = with_result(fixture, message);
  if (names_replay_date(now, message, head) && message.date() > fixture.date()) {
    after.set_date(fixture.date().empty() ? fixture.postponed_from() : fixture.date());
    set_new_date(after, message.date());
  }
  if (after.date().empty() && after.score().award() == BY_GOALS && after.stage() > 0
      && after.has_score())
    after.set_date(default_date(now, after, head));
  auto is_confirmed = false;
  if constexpr (requires { message.confirm(); })
    is_confirmed = message.confirm();
  decision<event> result;
  if (!after.has_score()) {
    event::Changed changed;
    *changed.add_fixtures() = std::move(after);
    change_fixtures(now, std::move(changed), result);
    remember_decision(now, {}, result);
    return go_on(now, std::move(result), is_confirmed);
  }
  auto played = fixture;
  *played.mutable_score() = message.score();
  played.set_revision(after.revision());
  if (played.SerializeAsString() == after.SerializeAsString()) {
    event fact;
    fact.mutable_result()->set_fixture(fixture.number());
    *fact.mutable_result()->mutable_score() = message.score();
    result.record(std::move(fact));
  } else {
    event::Changed changed;
    *changed.add_fixtures() = after;
    change_fixtures(now, std::move(changed), result);
  }
  auto info = result_of(now, std::move(after));
  *info.mutable_goals() = message.goals();
  info.set_goals_kept(goals_kept);
  result.send(std::move(info));
  // Removing a first result undoes it, unless it has changed more than the score.
  if (fixture.has_score() || (head.allows(5) && result.events.front().has_changed()))
    remember_decision(now, {}, result);
  if (now.completed() || fixture.decider() || now.rules().cup())
    return go_on(now, std::move(result), is_confirmed);
  // `go_on` would copy the season, and the consequences follow when this result is counted.
  if (auto broken = check_invariants({now, result.events}))
    return tl::unexpected{*broken};
  return result;
}

/// Whether a match needs a day on which it was played. A cup match that never had one takes today.
template <class Message>
bool lacks_day(const Fixture& fixture, const Message& message) {
  if (fixture.stage() > 0 && fixture.postponed_from().empty())
    return false;
  return counts(message) && message.score().award() == BY_GOALS && fixture.date().empty()
         && message.date().empty();
}

phrase already_recorded(const state& now, const Fixture& match, const ResultCreate& message) {
  const auto title = match_phrase(now.teams(), match);
  if (!counts(message))
    return phrase("result.already-recorded",
                  "{match} is already recorded as {score}. To change it, correct the result.",
                  {{"match", title}, {"score", score_phrase(match.score())}});
  return phrase(
    "result.recorded-differently",
    "{match} is already recorded as {score}, not {entered}. To change it, correct the result.",
    {{"match", title},
     {"score", score_phrase(match.score())},
     {"entered", score_phrase(message.score())}});
}

} // namespace

decided<event> fixture_manager::decide(const state& now, const ResultCreate& message,
                                       const header& head) {
  auto found = check_result(now, message);
  if (!found)
    return tl::unexpected{found.error()};
  const auto& fixture = **found;
  if (is_known(now, fixture, message, head))
    return decision<event>{};
  if (fixture.has_score())
    return refuse(CONFLICT, already_recorded(now, fixture, message));
  if (fixture.state() == VOID)
    return refuse(CONFLICT, phrase("result.match-void",
                                   "{match} is void. Give it a new date before you enter a result.",
                                   {{"match", match_phrase(now.teams(), fixture)}}));
  if (lacks_day(fixture, message))
    return refuse(
      INVALID_ARGUMENT,
      phrase("result.date-missing",
             "{match} was postponed and has no date. Enter the date on which it was played.",
             {{"match", match_phrase(now.teams(), fixture)}}));
  return take_result(now, message, fixture, false, head);
}

decided<event> fixture_manager::decide(const state& now, const ResultCorrect& message,
                                       const header& head) {
  auto found = check_result(now, message);
  if (!found)
    return tl::unexpected{found.error()};
  const auto& fixture = **found;
  if (!fixture.has_score())
    return refuse(CONFLICT,
                  phrase("result.none-to-correct",
                         "{match} has no result to correct. Enter it as a new result instead.",
                         {{"match", match_phrase(now.teams(), fixture)}}));
  if (auto over = check_match_decidable(now, fixture))
    return tl::unexpected{*over};
  if (message.has_played() && !message.played() && message.score().award() == BY_GOALS)
    return refuse(INVALID_ARGUMENT,
                  "`played` can be false only for a walkover. Set `score.award`, or leave it out.");
  // The scorers may be what is corrected, or the reason.
  if (is_known(now, fixture, message, head) && message.goals().empty() && !message.without_goals()
      && !message.has_played() && (message.reason().empty() || message.reason() == fixture.reason())
      && (message.date().empty() || message.date() == fixture.date()))
    return decision<event>{};
  if (auto changed = check_seen(now, fixture, message))
    return tl::unexpected{*changed};
  if (!head.allows(2) && now.completed())
    return tl::unexpected{needs_finished_upgrade("corrections after the end of a season")};
  auto made
    = take_result(now, message, fixture, message.goals().empty() && !message.without_goals(), head);
  if (made && message.has_played()) {
    SeasonRuling::Terms terms;
    terms.set_number(fixture.number());
    terms.set_played(message.played());
    add_ruling_terms(std::move(terms), *made);
  }
  return made;
}

decided<event> fixture_manager::decide(const state& now, const ResultWithdraw& message,
                                       const header&) {
  auto found = find_fixture(now, message.league(), message.season(), message.number(),
                            message.home(), message.away());
  if (!found)
    return tl::unexpected{found.error()};
  const auto& fixture = **found;
  if (auto wrong = check_decision(message.reason(), {}))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (!fixture.has_score() && fixture.state() != ABANDONED && fixture.state() != VOID)
    return refuse(CONFLICT, phrase("result.none-to-undo", "{match} has no result to undo.",
                                   {{"match", match_phrase(now.teams(), fixture)}}));
  if (is_struck(now.rules(), fixture))
    return refuse(CONFLICT, void_since_team_left(now, fixture));
  if (auto over = check_match_decidable(now, fixture))
    return tl::unexpected{*over};
  if (auto changed = check_seen(now, fixture, message))
    return tl::unexpected{*changed};
  if (now.rules().cup() ? fixture.cause() == TEAM_WITHDREW : is_withdrawal_walkover(fixture))
    return refuse(CONFLICT, phrase("cup.walkover-by-withdrawal",
                                   "{match} is a walkover because {team} withdrew. Undo that "
                                   "withdrawal instead.",
                                   {{"match", match_phrase(now.teams(), fixture)},
                                    {"team", team_name_in(now.teams(), fixture.cause_team())}}));
  auto open = fixture;
  open.clear_score();
  open.clear_former_score();
  open.clear_state();
  if (now.rules().cup() && open.date().empty())
    open.set_state(POSTPONED);
  clear_cause(open);
  open.set_reason(message.reason());
  open.set_revision(open.revision() + 1);
  event::Changed changed;
  *changed.add_fixtures() = open;
  decision<event> result;
  change_fixtures(now, std::move(changed), result);
  if (message.has_keep_cards()) {
    SeasonRuling::Terms terms;
    terms.set_number(fixture.number());
    terms.set_keep_cards(message.keep_cards());
    add_ruling_terms(std::move(terms), result);
  }
  remember_decision(now, {}, result);
  auto made = go_on(now, std::move(result), message.confirm());
  if (made)
    made->answer_with(as_told(recorded_version(*made, std::move(open))));
  return made;
}

} // namespace touchline::actors
