// Tracks the writes of one replica from submission until they are durable, and holds back the
// consensus messages that must not leave before one of them.
#pragma once

#include "nodes/cluster/replicas/log_reach.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"
#include "storage/writer.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

namespace touchline::cluster {

/// The step that a replica takes when a write is durable.
enum class after_write : uint8_t {
  nothing,
  load,
  unpack,
  unpacked,
  dissolved,
  clean_log,
  log_cleaned,
  log_purged,
};

/// What a replica remembers about a write until it is durable.
struct pending_write {
  /// The write changes the log, the term or the vote, so it is durable once the journal has it.
  bool of_log = false;
  /// When a write of the log was submitted.
  int64_t since_ms = 0;
  /// The last entry that it appends, if any.
  consensus::log_end entries = {};
  /// How far the log reaches with this write.
  log_reach reach = {};
  /// It applies the entries up to this index, with so many bytes.
  uint64_t applied = 0;
  size_t effect_bytes = 0;
  after_write then = after_write::nothing;
};

/// Numbers the writes, and gives them to the writer and back to the replica in that order.
class write_queue {
public:
  write_queue(storage::writer& writer, uint32_t partition, uint8_t generation)
    : writer_{writer},
      partition_{partition},
      generation_{generation} {}

  /// If the writer is overloaded, the batch waits in the backlog. Fails if the writer has stopped.
  storage::result<void> submit(storage::write_batch&& batch, storage::urgency when,
                               const pending_write& what);

  /// Submits as much of the backlog as the writer takes. Fails if the writer has stopped.
  storage::result<void> flush_backlog();

  /// False if the notice is about an earlier replica, or about a write that was abandoned.
  bool is_current(const written_notice& notice) const;

  /// Takes a current notice without an error. Returns the last entry that has become durable with
  /// it; the index is 0 if there is none.
  consensus::log_end note_written(const written_notice& notice);

  /// Removes the oldest write if it is durable.
  std::optional<pending_write> take_durable();

  /// Forgets all writes and held messages, because the replica stops.
  void abandon();

  bool empty() const { return pending_.empty(); }

  /// Whether a write of the log has been waiting for longer than `limit_ms`.
  bool is_stuck(int64_t now_ms, int64_t limit_ms) const;

  /// How far the durable log reaches; the term is 0 if that is not known.
  const log_reach& reach() const { return reach_; }
  void forget_reach() { reach_ = {}; }

  /// The last write stores a term or a vote, so no message may leave before it is durable.
  void hold_messages_for_last_write() { hold_until_ = last_write_; }

  /// Moves from `messages` and returns true if they have to wait.
  bool try_hold(std::vector<consensus::outgoing>& messages);

  /// Removes the oldest group of held messages if it may leave now.
  std::optional<std::vector<consensus::outgoing>> take_released();

private:
  struct numbered_write {
    uint64_t number = 0;
    bool is_journaled = false;
    pending_write what;
  };

  struct waiting_batch {
    uint64_t token = 0;
    storage::write_batch batch;
    storage::urgency when = storage::urgency::now;
  };

  struct held_messages {
    /// They may leave when this write of the log is durable.
    uint64_t number = 0;
    std::vector<consensus::outgoing> messages;
  };

  storage::result<void> writer_stopped() const;

  storage::writer& writer_;
  const uint32_t partition_;
  const uint8_t generation_;
  /// Writes up to `durable_write_` are durable, and so are those of the log up to `logged_write_`.
  uint64_t last_write_ = 0;
  uint64_t durable_write_ = 0;
  uint64_t logged_write_ = 0;
  /// The writes up to this one were abandoned.
  uint64_t floor_ = 0;
  uint64_t hold_until_ = 0;
  std::deque<numbered_write> pending_;
  std::deque<waiting_batch> backlog_;
  std::deque<held_messages> held_;
  log_reach reach_;
};

} // namespace touchline::cluster
