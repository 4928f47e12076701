// Everything that a partition does for a handled message once it is safe to: the answer, the
// acknowledgement, the outgoing messages, and changes to deadlines and effects.
#pragma once

#include "actors/runtime/partitions/router.hpp"
#include "actors/runtime/partitions/waiting_message.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "actors/runtime/span.hpp"

#include <optional>
#include <vector>

namespace touchline::actors {

/// The outcome of one message, while it waits for its ticket.
struct pending_outcome {
  uint64_t ticket = 0;
  uint64_t slot = 0;
  std::string address;
  uint64_t position = 0;
  /// The message's number in the catalogue; 0 if it is not counted in the metrics.
  uint32_t number = 0;
  bool is_record = false;
  bool ends_entity = false;
  /// Set if the message became a dead letter.
  std::optional<overdue_flow> set_aside;
  int64_t flow_deadline_ms = 0;
  /// The id of a dead letter that has now been handled or dropped.
  std::string settled_letter;
  outside_caller from;
  bool from_outside = false;
  answer reply;
  std::optional<acknowledgement> acknowledge;
  std::vector<delivery> messages;
  bool deferred = false;
  std::vector<answer> late_answers;
  std::optional<int64_t> deadline_ms;
  std::optional<deadline_hold> hold;
  std::chrono::steady_clock::time_point arrived;
  /// Ends when the outcome is released.
  std::optional<span> traced;
  /// A long-running read whose answer a worker has yet to make.
  caf::message side_read;
  std::shared_ptr<effect_changes> effects;
  /// See waiting_message.
  std::shared_ptr<const acknowledgement> dropped_call;
  /// The message is a call, and its receiver is deleted.
  bool is_dropped_call = false;

  /// Dead letters and tenants' markers are read from the store as soon as they are known, so their
  /// tickets must be applied, and not only durable.
  bool is_read_at_once() const;
};

/// Combines a message with the outcome that the entity at `address` reported for it. Moves from
/// both, but leaves the message's content and the outcome's batch and outgoing messages.
pending_outcome make_pending_outcome(const std::string& address, waiting_message& message,
                                     entity_outcome& outcome, const router& routes);

/// Begins the outcome's span, if the message belongs to a sampled trace and is not a repetition.
void begin_trace(pending_outcome& entry, const header& head, uint32_t partition);

/// Records how long the message took, and passes its span, if any, to `spans`.
void record_duration(pending_outcome& entry, runtime_metrics& metrics, span_sink* spans);

} // namespace touchline::actors
