// The envelope of a message.
#pragma once

#include "touchline/time.hpp"

#include <cstdint>
#include <string>

namespace touchline {

/// Who sent a command from outside.
struct origin {
  /// Empty if nobody was signed in.
  std::string account;
  /// A value of Role in touchline/options.proto.
  int role = 0;
  /// How the command arrived: "http 203.0.113.7", "program".
  std::string from;

  bool is_known() const noexcept { return role != 0 || !account.empty() || !from.empty(); }
};

/// Where a message goes, who sent it, and which flow it belongs to. A flow is everything that
/// follows from one command.
struct header {
  /// Address of the receiver: `kind/key`.
  std::string to;
  /// Address of the entity that sent it; empty when it comes from outside.
  std::string from;
  /// Between entities: position of the sender's record and place within it (`position << 16 |
  /// place`), growing for each pair of sender and receiver.
  uint64_t sequence = 0;
  /// Between entities: `sequence` of the message before this one that the receiver has not
  /// acknowledged; 0 for none. The receiver accepts nothing that would skip it.
  uint64_t previous = 0;
  /// From outside: the caller's command id. Sent again under the same id, a command has no second
  /// effect.
  std::string id;
  /// The flow: the id of the command that began it.
  std::string correlation;
  /// The id of the message that caused this one; empty at the beginning of a flow.
  std::string causation;
  /// When the flow began, in milliseconds since 1970. The only time that a decision may use.
  int64_t time_ms = 0;
  /// When the flow must have ended; 0 for never.
  int64_t deadline_ms = 0;
  /// W3C Trace Context of what caused it; empty when it belongs to no trace.
  std::string traceparent;
  /// The dead letter that this message retries; it is dropped once the message is handled.
  std::string dead_letter;
  /// From outside: a number of the sender's choice that the answer repeats; 0 for none. Not stored.
  uint64_t request = 0;
  /// Who began the flow.
  origin by;
  /// The revision that the cluster uses while an upgrade is not finished. Neither sent nor stored.
  uint32_t revision = UINT32_MAX;
  /// For a read: answer only once a majority has confirmed the leader. Not stored.
  bool is_linearizable = false;
  /// How wrong `time_ms` may be, according to the node that decides. Neither sent nor stored.
  clock_doubt doubt = {};
  /// If the sending entity waits for a reply, its number for the call. The handler then also gets
  /// an `id`, with which it can answer later.
  uint64_t call = 0;
  /// For a timer: when its partition last got a leader. A timer that was due earlier is late
  /// because of an outage or a failover. Neither sent nor stored.
  int64_t resumed_ms = 0;
  /// As `revision`, for the runtime's own entities.
  uint32_t runtime_revision = UINT32_MAX;

  /// The time that has certainly been reached. Compare with it before a step that cannot be undone.
  int64_t earliest_ms() const noexcept { return time_ms - doubt.ahead_ms; }

  /// The time that ordinary timers follow: `earliest_ms()` plus any plausible outage.
  int64_t plausible_ms() const noexcept { return earliest_ms() + doubt.outage_ms; }

  /// The time that has certainly not been passed. Start a grace period from it.
  int64_t latest_ms() const noexcept { return time_ms + doubt.behind_ms; }

  /// The receiver's key: "ann" of "wallet/ann".
  std::string key() const { return to.substr(to.find('/') + 1); }

  /// Whether a decision may record and send what the application added in revision `added`.
  bool allows(uint32_t added) const noexcept { return added <= revision; }

  bool from_outside() const noexcept { return from.empty(); }

  /// The id under which others name this message: the command id, or `from#sequence`.
  std::string message_id() const;
};

} // namespace touchline
