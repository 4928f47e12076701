// What entities, partitions and supervisors of one process say to each other, with the CAF type
// ids. None of it can be serialized: it never leaves the process.
#pragma once

#include "actors/runtime/effects/effect_changes.hpp"
#include "actors/runtime/entities/side_reads.hpp"
#include "actors/runtime/partitions/commit_log.hpp"
#include "actors/runtime/partitions/inspection.hpp"
#include "actors/runtime/partitions/outbox.hpp"
#include "actors/runtime/partitions/snapshot_sweep.hpp"
#include "actors/runtime/supervision/failure_history.hpp"
#include "messages/runtime/error.hpp"
#include "messages/runtime/header.hpp"
#include "storage/write_batch.hpp"

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/message.hpp>
#include <caf/type_id.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

// -- between an entity and its partition ----------------------------------------------------------

/// How the handling of one message ended.
enum class outcome_kind : uint8_t {
  /// There is a record to commit.
  recorded,
  /// A command whose answer was deferred came again: it waits for the answer.
  waiting,
  /// Nothing to record: a read, a refusal, or the first answer again.
  answered,
  /// A message between entities that was handled before.
  duplicate,
  /// A message between entities whose receiver is deleted.
  dropped,
  /// A message between entities that would skip another one; it will be delivered again.
  out_of_order,
};

/// When an entity that could not handle its deadline yet wants to be told again. 0 is never.
struct deadline_hold {
  /// By the time that ordinary timers follow.
  int64_t plausible_ms = 0;
  /// By the time that has certainly been reached.
  int64_t earliest_ms = 0;
};

/// The outcome of one message, from the entity's actor to its partition.
struct entity_outcome {
  uint64_t slot = 0;
  uint64_t incarnation = 0;
  outcome_kind kind = outcome_kind::answered;
  /// Position of the record, or of the newest record that the answer rests on.
  uint64_t position = 0;
  answer reply;
  storage::write_batch batch;
  std::vector<delivery> messages;
  /// The message was set aside as this dead letter.
  std::string dead_letter;
  /// The command is recorded, and its answer comes later.
  bool deferred = false;
  /// The entity is deleted, by this record or an earlier one.
  bool is_deleted = false;
  /// Answers to commands that were deferred, each with its command's id.
  std::vector<answer> late_answers;
  /// The entity's deadline, when the record changed it; 0 for none any more.
  std::optional<int64_t> deadline_ms;
  /// Null unless it concerns the entity's effects.
  std::shared_ptr<effect_changes> effects;
  std::optional<deadline_hold> hold = {};
  /// How long the entity's actor worked on the message.
  std::chrono::nanoseconds handler_time = {};
};

/// Sent when an entity's actor ends because of a failure.
struct entity_failed {
  uint64_t slot = 0;
  uint64_t incarnation = 0;
  ErrorCode code = HANDLER_FAILED;
  std::string text;
  /// It failed before it could take any message: snapshot or stream cannot be used.
  bool while_activating = false;
  /// The message is set aside without another attempt.
  bool is_final = false;
};

/// From an entity's actor to itself: apply the next stored records.
struct load_request {};

/// Asks an entity's actor to leave memory.
struct passivate_request {};

/// The last words of an entity that leaves memory: its snapshot, if it has anything new.
struct entity_passivated {
  uint64_t slot = 0;
  uint64_t incarnation = 0;
  storage::write_batch batch;
};

/// Asks an entity's actor to write a snapshot, if it has anything new.
struct snapshot_request {};

struct entity_snapshot {
  uint64_t slot = 0;
  uint64_t incarnation = 0;
  storage::write_batch batch;
  /// The state has been rebuilt from all events. The batch may then be empty.
  bool is_rebuilt = false;
  /// The deadline of the rebuilt state; 0 for none.
  std::optional<int64_t> deadline_ms = {};
};

/// Asks an entity's actor for `entity_measured`, once it is loaded.
struct measure_request {};

struct entity_measured {
  uint64_t slot = 0;
  uint64_t incarnation = 0;
  uint64_t state_bytes = 0;
  load_source loaded_from;
};

/// Asks an entity's actor to set the next message aside, because its handler failed too often.
struct set_aside_request {
  caf::message content;
  std::string error;
  uint32_t attempts = 0;
};

// -- what partitions are told ---------------------------------------------------------------------

/// One acknowledgement: `to` made the messages of `from` up to `sequence` durable.
struct acknowledgement {
  std::string from;
  std::string to;
  uint64_t sequence = 0;

  /// Set in `sequence` if `to` is deleted and has dropped that message. It is not a field, because
  /// the wire format is that of release 0.3.0.
  static constexpr uint64_t dropped_bit = uint64_t{1} << 63U;
};

template <class Inspector>
bool inspect(Inspector& f, acknowledgement& x) {
  return f.object(x).fields(f.field("from", x.from), f.field("to", x.to),
                            f.field("sequence", x.sequence));
}

/// From another partition.
struct acknowledgements {
  std::vector<acknowledgement> entries;
};

struct partition_tick {};

/// What was made of a read beside the actors.
struct side_answer {
  uint64_t read = 0;
  side_result result;
};

/// From the supervisor, when notices of its log find the partition: it may begin to recover.
struct open_partition {};

/// From the supervisor: the partition is led elsewhere from now on. It tells everybody who waits,
/// and ends.
struct resign {
  refusal why;
};

/// The back-off of an entity is over.
struct restart_entity {
  uint64_t slot = 0;
};

/// Drops a dead letter of an entity of this partition. Answered with `answer`.
struct drop_request {
  std::string dead_letter;
};

/// Is anything under way? Answered with `activity`.
struct activity_query {
  /// Only of flows that had begun by then, in milliseconds since 1970; 0 for everything.
  int64_t begun_until_ms = 0;
  /// Committed records count as under way until they can be read from the store.
  bool waits_for_store = true;
};

/// `idle`: nothing waits, nothing is being written, every message is acknowledged. `handled` grows
/// with every message, so that two equal answers in a row mean that nothing happened in between.
struct activity {
  bool idle = false;
  uint64_t handled = 0;
  uint64_t active_entities = 0;
};

/// Makes an entity (or, with an empty address, the partition itself) fail, as a defect would.
struct fail_request {
  std::string address;
};

/// Makes every idle entity leave memory now.
struct passivate_all {};

// -- what supervisors are told --------------------------------------------------------------------

/// The last words of a partition.
struct partition_failed {
  uint32_t index = 0;
  uint64_t incarnation = 0;
  ErrorCode code = UNAVAILABLE;
  std::string text;
};

/// The back-off of a partition is over.
struct restart_partition {
  uint32_t index = 0;
  uint64_t incarnation = 0;
};

/// This node leads a partition from now on, in `epoch`: its entities live here.
struct lead_partition {
  uint32_t index = 0;
  uint64_t epoch = 0;
};

/// This node leads a partition no more. Everybody who waits is told `why`.
struct follow_partition {
  uint32_t index = 0;
  refusal why;
};

} // namespace touchline::actors

CAF_BEGIN_TYPE_ID_BLOCK(touchline_local, first_custom_type_id + 20)
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::entity_outcome))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::entity_failed))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::passivate_request))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::entity_passivated))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::set_aside_request))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::commit_notice))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::partition_tick))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::restart_entity))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::activity_query))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::activity))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::fail_request))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::restart_partition))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::passivate_all))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::partition_failed))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::open_partition))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::drop_request))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::resign))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::lead_partition))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::follow_partition))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::acknowledgements))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::entity_rows_query))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::entity_rows))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::census_query))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::census))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::restart_request))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::passivate_entity))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::snapshot_all))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::snapshot_request))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::entity_snapshot))
  CAF_ADD_TYPE_ID(touchline_local, (touchline::actors::side_answer))
CAF_END_TYPE_ID_BLOCK(touchline_local)

CAF_BEGIN_TYPE_ID_BLOCK(touchline_rebuilding, first_custom_type_id + 490)
  CAF_ADD_TYPE_ID(touchline_rebuilding, (touchline::actors::load_request))
  CAF_ADD_TYPE_ID(touchline_rebuilding, (touchline::actors::sweep_page))
  CAF_ADD_TYPE_ID(touchline_rebuilding, (touchline::actors::rebuild_request))
  CAF_ADD_TYPE_ID(touchline_rebuilding, (touchline::actors::rebuild_status))
  CAF_ADD_TYPE_ID(touchline_rebuilding, (touchline::actors::load_query))
  CAF_ADD_TYPE_ID(touchline_rebuilding, (touchline::actors::load_rows))
  CAF_ADD_TYPE_ID(touchline_rebuilding, (touchline::actors::measure_request))
  CAF_ADD_TYPE_ID(touchline_rebuilding, (touchline::actors::entity_measured))
CAF_END_TYPE_ID_BLOCK(touchline_rebuilding)

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::entity_outcome)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::entity_failed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::passivate_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::entity_passivated)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::set_aside_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::commit_notice)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::acknowledgements)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::partition_tick)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::restart_entity)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::activity_query)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::activity)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::fail_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::restart_partition)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::passivate_all)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::partition_failed)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::open_partition)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::drop_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::resign)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::lead_partition)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::follow_partition)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::entity_rows_query)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::entity_rows)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::census_query)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::census)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::restart_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::passivate_entity)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::snapshot_all)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::snapshot_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::entity_snapshot)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::side_answer)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::load_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::sweep_page)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::rebuild_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::rebuild_status)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::load_query)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::load_rows)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::measure_request)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::actors::entity_measured)
