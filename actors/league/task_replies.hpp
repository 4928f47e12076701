// How an entity answers a request of a league's task (pyramid/league_task.hpp).
//
// Some requests pass through several entities, so that the reply proves that each has handled the
// earlier messages of the one before it. A request that is not a call takes the same route, and the
// last entity sends pyramid.report to the league, as in version 0.3.
#pragma once

#include "messages/league/competitions/divisions.hpp"
#include "touchline/entity.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

namespace touchline::actors {

/// How long a task's stage waits for its replies, in milliseconds. They are missing only when a
/// message has become a dead letter, or a partition has no leader.
inline constexpr int64_t max_task_wait_ms = 600'000;

/// The options of every call that is made for a task.
inline call_options task_call(std::string tag = {}) {
  return {std::move(tag), std::chrono::milliseconds{max_task_wait_ms}};
}

/// Answers a request of the league `pyramid`. An empty report only acknowledges it.
template <class Event>
decision<Event> answer_task(decision<Event> made, const header& head, const std::string& pyramid,
                            PyramidReport report = {}) {
  if (head.call != 0)
    return std::move(made.answer_with(report));
  report.set_pyramid(pyramid);
  return std::move(made.send(std::move(report)));
}

/// Leaves the answer to the receiver of `next`. Pass its reply to `relay_reply`.
template <class Event, class Message>
decision<Event> forward_request(decision<Event> made, const header& head, Message next) {
  if (head.call != 0)
    return std::move(made.defer().call(std::move(next), task_call(head.id)));
  return std::move(made.send(std::move(next)));
}

/// Answers a forwarded request with the reply or refusal that has come back.
template <class Event, class Message>
decision<Event> relay_reply(const replied<Message>& reply) {
  decision<Event> made;
  if (reply.result)
    made.answer_later(reply.tag, *reply.result);
  else
    made.refuse_later(reply.tag, reply.result.error().code, reply.result.error().text);
  return made;
}

} // namespace touchline::actors
