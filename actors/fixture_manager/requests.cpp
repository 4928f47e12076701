// What clubs ask the league for: another day, time or ground for one of their matches.
#include "actors/fixture_manager/fixture_manager.hpp"
#include "actors/fixture_manager/season_course.hpp"
#include "actors/season_rules.hpp"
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
    return refuse(FORBIDDEN, "Match " + std::to_string(message.number()) + " is "
                               + match_title(now.teams(), **fixture)
                               + "; a club asks for its own matches.");
  if ((*fixture)->has_score())
    return refuse(CONFLICT, "Match " + std::to_string(message.number()) + " has the result "
                              + score_text((*fixture)->score()) + ".");
  if (message.date().empty() && message.time().empty() && message.ground().empty()
      && !message.postponed())
    return refuse(INVALID_ARGUMENT,
                  "Say what is asked for: a date, a time, a ground, or postponed=true.");
  if (std::ranges::count(now.requests(), OPEN, &FixtureRequest::state) >= max_open_requests)
    return refuse(CONFLICT, "The league has " + std::to_string(max_open_requests)
                              + " requests to answer, the most; ask again later.");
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
  result.answer_with(made);
  return std::move(result.record(requested(std::move(made))));
}

decided<event> fixture_manager::decide(const state& now, const FixtureRequestAnswer& message,
                                       const header& head) {
  auto known = std::ranges::find(now.requests(), message.request(), &FixtureRequest::request);
  if (known == now.requests().end())
    return refuse(NOT_FOUND, "The season " + message.season() + " of " + message.league()
                               + " has no request number " + std::to_string(message.request())
                               + ".");
  if (known->state() != OPEN)
    return refuse(CONFLICT, "Request " + std::to_string(message.request()) + " was "
                              + (known->state() == GRANTED ? "granted" : "declined") + " already.");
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
  result.answer_with(answered);
  return std::move(result.record(requested(std::move(answered))));
}

} // namespace touchline::actors
