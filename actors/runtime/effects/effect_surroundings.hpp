// What the parts of a node's effect dispatcher share.
#pragma once

#include "actors/runtime/effects/effect_executor.hpp"
#include "actors/runtime/entities/entity_actor.hpp"
#include "actors/runtime/message_sender.hpp"

#include <functional>
#include <memory>
#include <string>

namespace touchline::actors {

struct effect_surroundings {
  std::shared_ptr<const entity_environment> node;
  /// Null while the node runs no effects.
  std::shared_ptr<effect_executor> executor = {};
  caf::event_based_actor* dispatcher = nullptr;
  message_sender* sender = nullptr;

  /// Whether there is an executor that starts attempts.
  bool is_running() const { return executor && !executor->is_stopping(); }

  int64_t now_ms() const { return executor ? executor->now_ms() : 0; }

  /// Sends a message to the address in `head`. The dispatcher calls `done` once.
  void ask(header head, const outgoing_message& message, int64_t timeout_ms,
           answer_callback done) const {
    sent_message x;
    x.head = std::move(head);
    if (x.head.id.empty())
      x.head.id = "effects";
    x.head.correlation = x.head.id;
    x.head.time_ms = node->time->now_ms();
    x.head.deadline_ms = x.head.time_ms + timeout_ms;
    x.number = message.number;
    x.body = message.body;
    x.done = std::move(done);
    x.since_ms = node->time->steady_ms();
    x.patience_ms = timeout_ms;
    sender->send(std::move(x));
  }

  void ask(std::string to, const outgoing_message& message, int64_t timeout_ms,
           answer_callback done) const {
    header head;
    head.to = std::move(to);
    ask(std::move(head), message, timeout_ms, std::move(done));
  }
};

} // namespace touchline::actors
