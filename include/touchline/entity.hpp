// Entities: durable actors. An entity type is a struct with
//
//   static constexpr std::string_view kind      the first part of its addresses, `kind/key`
//   using state, event                          two Protobuf messages
//   using messages = message_list<...>          the messages that it handles
//   static decided<event> decide(const state&, const M&, const header&)    for each message M
//   static void apply(state&, const event&)
//
// To use timers it adds
//
//   static decided<event> decide(const state&, const timer_fired&, const header&)
//
// If its state already says when to wake it, it adds these instead
//
//   static int64_t deadline_ms(const state&)    milliseconds since 1970, or 0 for never
//   static decided<event> decide(const state&, const deadline_passed&, const header&)
//
// To call other entities or effects it adds
//
//   using calls = message_list<...>             the messages that it calls with
//   static decided<event> decide(const state&, const replied<M>&, const header&)    for each
//
// To have an effect run for as long as its state has work for it, it adds
//
//   static std::optional<standing_effect> wanted_effect(const state&, const std::string& key)
//
// States are rebuilt from their events after every new build. To rebuild them only when a number
// changes, it adds
//
//   static constexpr uint32_t state_revision
//
// All these functions must be deterministic: no clock, random numbers, I/O or global state.
#pragma once

#include "touchline/header.hpp"
#include "touchline/message.hpp"

#include <tl/expected.hpp>

#include <algorithm>
#include <chrono>
#include <concepts>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace touchline {

class FlowHeader;

/// Timers that one entity may have at a time, and the longest name of one in bytes. A decision
/// beyond either limit is refused with TOO_LARGE.
inline constexpr size_t max_timers = 1'000;
inline constexpr size_t max_timer_name_bytes = 200;

/// A timer of the entity is due. Each timer fires once.
struct timer_fired {
  std::string name;
};

/// Starts a timer, or cancels it if `due_ms` is 0.
struct timer_change {
  std::string name;
  int64_t due_ms = 0;
  bool is_irreversible = false;
};

/// The time that the entity's `deadline_ms` returned has come. The handler's events must move the
/// deadline or remove it. Each time is handled only once, so the deadline must never return to it.
struct deadline_passed {
  /// The deadline that was due. Another message may have moved it since, so compare it with the
  /// times in the state.
  int64_t deadline_ms = 0;
};

/// An effect that runs again and again while its entity's `wanted_effect` returns it. Neither its
/// request nor its reply is stored, so it reports its progress by sending commands to the entity.
struct standing_effect {
  /// Whether the effect should run now. It is called several times a second on another thread, so
  /// it must be quick, and must hold copies of what it needs from the state.
  using due_check = std::function<bool(int64_t now_ms, const clock_doubt& doubt)>;

  /// `request` is a message whose mode is EFFECT. By default it is due at once. With a null check,
  /// it is never due.
  template <std::derived_from<google::protobuf::Message> Message>
  explicit standing_effect(Message request, due_check check = always_due)
    : number{number_of<Message>},
      body{std::make_shared<const Message>(std::move(request))},
      is_due{std::move(check)} {}

  uint32_t number;
  std::shared_ptr<const google::protobuf::Message> body;
  due_check is_due;

private:
  static bool always_due(int64_t, const clock_doubt&) { return true; }
};

/// Calls that one entity may wait for at a time, and calls that it may have deferred.
inline constexpr size_t max_open_calls = 4'096;

/// The longest tag of a call, in bytes.
inline constexpr size_t max_call_tag_bytes = 400;

/// The timeout of a call to an entity that sets none.
inline constexpr std::chrono::milliseconds default_call_timeout = std::chrono::hours{1};

/// A timeout that never passes.
inline constexpr std::chrono::milliseconds no_timeout = std::chrono::milliseconds::max();

/// How a call is made.
struct call_options {
  /// Comes back with the reply. An erasure keeps it, so it must not contain personal data.
  std::string tag = {};
  /// By default, `default_call_timeout` for an entity and `no_timeout` for an effect.
  std::optional<std::chrono::milliseconds> timeout = {};
};

/// The reply to a message, or its refusal.
template <class Message>
using result_of_call = tl::expected<reply_of<Message>, refusal>;

/// The end of a call. Each call ends exactly once. After DEADLINE_EXCEEDED the outcome is unknown:
/// the receiver may have handled the message, or may still do so.
template <class Message>
struct replied {
  std::string tag;
  result_of_call<Message> result;
};

/// A message of the catalogue that a decision sends. The catalogue says to whom.
struct outgoing_message {
  uint32_t number = 0;
  std::shared_ptr<const google::protobuf::Message> body;
  /// Null for the flow of the message that was decided upon.
  std::shared_ptr<const FlowHeader> flow = {};
  /// Null unless the sender waits for a reply.
  std::shared_ptr<const call_options> call = {};
};

/// The answer to a command that an earlier decision of the same entity deferred.
struct deferred_answer {
  /// Id of the command.
  std::string command;
  refusal outcome{OK, {}};
  /// Protobuf bytes of the answer's body.
  std::string reply;
  /// The type of `reply`; null if there is none.
  const google::protobuf::Descriptor* reply_type = nullptr;
};

/// Events to record, messages to send, timers to set and an answer to give: all of it happens, or
/// none of it.
template <class Event>
struct decision {
  std::vector<Event> events;
  std::vector<outgoing_message> messages;
  /// Protobuf bytes of the answer's body.
  std::string reply;
  /// Set when the answer is a refusal although there is something to record.
  std::optional<refusal> refused;
  /// The command is answered by a later decision.
  bool deferred = false;
  std::vector<deferred_answer> late_answers;
  std::vector<timer_change> timers;
  /// The type of `reply`; null if there is none.
  const google::protobuf::Descriptor* reply_type = nullptr;
  bool ends_entity = false;

  /// Adds an event. `apply` receives it, now and whenever the entity is rebuilt.
  decision& record(Event event) {
    events.push_back(std::move(event));
    return *this;
  }

  /// Adds a message; the catalogue names its receivers, one or many.
  template <class Message>
  decision& send(Message message) {
    messages.push_back(
      {number_of<Message>, std::make_shared<const Message>(std::move(message)), {}});
    return *this;
  }

  /// Sends a message to its first receiver, or runs its effect. The reply, refusal or timeout
  /// arrives as `replied<Message>`. The entity handles other messages meanwhile.
  template <class Message>
  decision& call(Message message, call_options options = {}) {
    send(std::move(message));
    messages.back().call = std::make_shared<const call_options>(std::move(options));
    return *this;
  }

  /// Starts a timer that fires at `due_ms`, in milliseconds since 1970, or soon after. It replaces
  /// a timer of the same name, and survives restarts, failover and restores. After an outage it
  /// fires at once if it is overdue. A clock that jumps does not make it fire early, and `time_ms`
  /// plus a delay runs for that delay.
  decision& start_timer(std::string name, int64_t due_ms) {
    timers.push_back({std::move(name), std::max(due_ms, int64_t{1})});
    return *this;
  }

  /// The same for a step that cannot be undone. After an outage it waits until the clock is
  /// trusted. A timer whose handler deletes its entity does so without being marked.
  decision& start_irreversible_timer(std::string name, int64_t due_ms) {
    start_timer(std::move(name), due_ms);
    timers.back().is_irreversible = true;
    return *this;
  }

  /// Cancels a timer, if there is one of this name.
  decision& cancel_timer(std::string name) {
    timers.push_back({std::move(name), 0});
    return *this;
  }

  /// Deletes the entity for good. The messages that it has sent are still delivered; then its
  /// records, snapshot, timers and command ids are erased on every replica. Later commands are
  /// refused, later messages from entities are dropped, and reads see an empty state.
  decision& delete_entity() {
    ends_entity = true;
    return *this;
  }

  /// Puts the messages from the `first` on (counted from 0) into a flow that was begun before: what
  /// follows when a deadline passes belongs to the flow whose deadline it was.
  decision& continue_flow(const FlowHeader& begun, size_t first) {
    for (auto i = first; i < messages.size(); ++i)
      messages[i].flow = std::make_shared<const FlowHeader>(begun);
    return *this;
  }

  /// Sets the answer's body. If it is not of the message's `reply` type, the message is refused
  /// with HANDLER_FAILED and nothing is recorded.
  template <class Reply>
  decision& answer_with(const Reply& body) {
    reply = body.SerializeAsString();
    reply_type = body.GetDescriptor();
    return *this;
  }

  /// Answers the command with a refusal that is recorded with the events: the same command again is
  /// refused again and has no further effect.
  decision& refuse_with(ErrorCode code, phrase text) {
    refused = refusal{code, std::move(text)};
    return *this;
  }

  /// Records the command without an answer: a later decision of the same entity gives it, with
  /// `answer_later` or `refuse_later`. Until then the same command again waits as well.
  decision& defer() {
    deferred = true;
    return *this;
  }

  /// Answers a command that was deferred; ignored when it was not, or is answered already.
  template <class Reply>
  decision& answer_later(std::string command, const Reply& body) {
    late_answers.push_back(
      {std::move(command), {OK, {}}, body.SerializeAsString(), body.GetDescriptor()});
    return *this;
  }

  /// Refuses a command that was deferred; ignored when it was not, or is answered already.
  decision& refuse_later(std::string command, ErrorCode code, phrase text) {
    late_answers.push_back({std::move(command), {code, std::move(text)}, {}});
    return *this;
  }
};

/// A decision, or why there is none.
template <class Event>
using decided = tl::expected<decision<Event>, refusal>;

/// Refuses a message. A refused command is answered and not recorded, and a refused call is
/// answered. Any other refused message, reply or timer becomes a dead letter.
inline tl::unexpected<refusal> refuse(ErrorCode code, phrase text) {
  return tl::unexpected<refusal>{refusal{code, std::move(text)}};
}

} // namespace touchline
