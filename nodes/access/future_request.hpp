// Asks an actor from code that does not run in an actor.
#pragma once

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>

#include <chrono>
#include <future>
#include <memory>
#include <optional>
#include <utility>

namespace touchline::nodes {

/// Does not block. The future has nothing if the request fails, or gets no answer in time.
template <class Answer, class Question>
std::future<std::optional<Answer>> future_request(caf::actor_system& system, caf::actor to,
                                                  Question question,
                                                  std::chrono::milliseconds timeout) {
  auto promise = std::make_shared<std::promise<std::optional<Answer>>>();
  auto out = promise->get_future();
  system.spawn([to = std::move(to), question = std::move(question), timeout,
                promise](caf::event_based_actor* self) {
    self->request(to, timeout, question)
      .then([promise](Answer& x) { promise->set_value(std::move(x)); },
            [promise](const caf::error&) { promise->set_value(std::nullopt); });
  });
  return out;
}

} // namespace touchline::nodes
