// Messages from outside the entities, sent until they are answered: to whoever leads their
// partition, again when nobody led it, when it changed or when it refused for now, and given up at
// their deadline. A client, a front and an operators' desk have this in common; each brings its own
// way to wait.
#pragma once

#include "actors/runtime/partitions/router.hpp"
#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/header.hpp"

#include <caf/message.hpp>
#include <google/protobuf/message.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

/// Told the answer of a message.
using answer_callback = std::function<void(const answer&)>;

/// A message that is not answered yet.
struct sent_message {
  /// Its `request` is the sender's.
  header head;
  uint32_t number = 0;
  std::shared_ptr<const google::protobuf::Message> body;
  answer_callback done;
  /// From when on it is tried, and for how long, in milliseconds of the steady clock.
  int64_t since_ms = 0;
  int64_t patience_ms = 0;
  /// Whether a full disk is waited for as well. People have to make room, so that this is for what
  /// nobody would send again.
  bool waits_for_room = false;

  int64_t deadline_ms() const noexcept { return since_ms + patience_ms; }

  // The sender's own.
  int64_t send_again_ms = 0;
  /// Why it was refused last.
  std::string refusal;
  /// It has been sent, and not answered since.
  bool is_out = false;
  /// The outcome of an earlier attempt is unknown, so it ends with DEADLINE_EXCEEDED at the latest.
  bool is_in_doubt = false;
  /// The partition that it was sent to; one that ended took it along.
  caf::actor sent_to;
};

/// Belongs to one thread, or to one actor.
class message_sender {
public:
  /// Hands a message to an actor, so that the answer comes back to whoever calls `take`.
  using post_function = std::function<void(const caf::actor& to, caf::message content)>;

  /// Pause before a message that was refused for now is sent again, in milliseconds.
  message_sender(const router& routes, const clock& time, int64_t retry_ms, post_function post);

  /// Sends a message and returns the number by which its answer names it. Numbers grow by one.
  uint64_t send(sent_message message);

  /// Number of the last message.
  uint64_t last() const noexcept { return last_; }

  /// The message that an answer finishes; nothing when it will be sent again, or is not known.
  std::optional<sent_message> take(const answer& x);

  /// Sends again what is due, and returns what has passed its deadline, in the order in which it
  /// was sent. To be called again and again, about as often as messages are sent again.
  std::vector<sent_message> chase();

  /// Takes out everything that is under way. What becomes of it is unknown.
  std::vector<sent_message> give_up();

  size_t under_way() const noexcept { return pending_.size(); }

private:
  void post(sent_message& message);
  void due_at(int64_t time_ms) noexcept;

  const router& routes_;
  const clock& time_;
  int64_t retry_ms_;
  post_function post_;
  std::map<uint64_t, sent_message> pending_;
  uint64_t last_ = 0;
  uint64_t routes_version_ = 0;
  /// As long as no partition changes, nothing has to be done before this time.
  int64_t due_ms_ = 0;
};

/// The answer to a message that was given up.
answer late_answer(const sent_message& message);

} // namespace touchline::actors
