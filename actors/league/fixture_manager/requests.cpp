// What clubs ask the league for: another day, time or ground for one of their matches.
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/mail_alerts.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

/// Requests of one season that wait for an answer.
constexpr int max_open_requests = 100;

/// What the league does when it agrees: whatever is wrong with that is wrong with the request.
/// The club's reason is private, so it does not become the reason of the match.
FixtureUpdate update_of(const state& now, const FixtureRequest& x) {
  FixtureUpdate result;
  result.set_league(now.league());
  result.set_season(now.season());
  result.set_number(x.number());
  result.set_date(x.date());
  result.set_time(x.time());
  result.set_ground(x.ground());
  result.set_postponed(x.postponed());
  return result;
}

event requested(FixtureRequest x) {
  event fact;
  *fact.mutable_requested() = std::move(x);
  return fact;
}

} // namespace

decided<event> fixture_manager::decide(const state& now, const FixtureRequestCreate& message,
                                       const header& head) {
  auto fixture = find_fixture(now, message.league(), message.season(), message.number(), {}, {});
  if (!fixture)
    return tl::unexpected{fixture.error()};
  const auto& team = merged_key(now.rules(), message.team());
  if ((*fixture)->home() != team && (*fixture)->away() != team)
    return refuse(
      FORBIDDEN,
      phrase("request.not-own-match",
             "Match {number} is {match}. You can only ask to rearrange your own team's matches.",
             {{"number", message.number()}, {"match", match_phrase(now.teams(), **fixture)}}));
  if ((*fixture)->has_score())
    return refuse(CONFLICT,
                  phrase("request.match-played",
                         "{match} already has the result {score}, so it cannot be rearranged.",
                         {{"match", match_phrase(now.teams(), **fixture)},
                          {"score", score_phrase((*fixture)->score())}}));
  if (message.date().empty() && message.time().empty() && message.ground().empty()
      && !message.postponed())
    return refuse(
      INVALID_ARGUMENT,
      phrase("request.empty",
             "Ask for a new date, kick-off time or ground, or for the match to be postponed."));
  if (std::ranges::count(now.requests(), OPEN, &FixtureRequest::state) >= max_open_requests)
    return refuse(CONFLICT, phrase("request.too-many",
                                   "This division already has {most} unanswered requests, which is "
                                   "the limit. Try again when the league has answered some.",
                                   {{"most", max_open_requests}}));
  if (auto wrong = check_decision(message.reason(), {}))
    return refuse(INVALID_ARGUMENT, *wrong);
  FixtureRequest made;
  made.set_request(now.last_request() + 1);
  made.set_team(team);
  made.set_number(message.number());
  made.set_date(message.date());
  made.set_time(message.time());
  made.set_ground(message.ground());
  made.set_postponed(message.postponed());
  made.set_reason(message.reason());
  if (auto possible = decide(now, update_of(now, made), head); !possible)
    return tl::unexpected{possible.error()};
  decision<event> result;
  mail_alerts alerts{now.league(), now.season()};
  const auto& opponents = (*fixture)->home() == team ? (*fixture)->away() : (*fixture)->home();
  alerts.to_team(opponents, MailItem::REQUEST_OPEN, made.number()).set_request(made.request());
  alerts.to_administrators(MailItem::REQUEST_OPEN, made.number()).set_request(made.request());
  alerts.send(head, result);
  result.answer_with(made);
  return std::move(result.record(requested(std::move(made))));
}

decided<event> fixture_manager::decide(const state& now, const FixtureRequestAnswer& message,
                                       const header& head) {
  auto known = std::ranges::find(now.requests(), message.request(), &FixtureRequest::request);
  if (known == now.requests().end())
    return refuse(NOT_FOUND, no_such_request(message.season(), message.request()));
  if (known->state() != OPEN)
    return refuse(CONFLICT,
                  phrase("request.already-decided",
                         "{granted, select, true {Request {request} has already been approved.} "
                         "other {Request {request} has already been declined.}}",
                         {{"granted", known->state() == GRANTED}, {"request", message.request()}}));
  if (auto wrong = check_decision(message.reason(), {}))
    return refuse(INVALID_ARGUMENT, *wrong);
  auto answered = *known;
  answered.set_state(message.granted() ? GRANTED : DECLINED);
  answered.set_answer(message.reason());
  decision<event> result;
  if (message.granted()) {
    auto moved = decide(now, update_of(now, *known), head);
    if (!moved)
      return moved;
    result = std::move(*moved);
  }
  mail_alerts alerts{now.league(), now.season()};
  alerts.to_team(known->team(), MailItem::REQUEST_ANSWERED, known->number())
    .set_request(known->request());
  alerts.send(head, result);
  result.answer_with(answered);
  return std::move(result.record(requested(std::move(answered))));
}

} // namespace touchline::actors
