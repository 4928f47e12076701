// What a replication group is made of, and what a replica asks of its owner.
#pragma once

#include "nodes/consensus/log_history.hpp"

#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::consensus {

/// Names a member of a group: node and incarnation of its data directory (see `server_id_of`).
/// Never 0.
using server_id = uint64_t;

/// The id of a node's data directory in every group: an emptied node comes back as another server,
/// so that nobody counts on votes and entries that it has lost.
constexpr server_id server_id_of(uint32_t node, uint32_t incarnation) {
  return uint64_t{node} << 32 | incarnation;
}

constexpr uint32_t node_of(server_id id) {
  return static_cast<uint32_t>(id >> 32);
}

/// What a log entry is.
enum class entry_type : uint8_t {
  /// Bytes of the owner.
  command = 1,
  /// Written by a new leader: eight bytes with its `core_options::leader_mark`.
  barrier = 2,
  /// A new membership.
  change = 3,
};

/// One entry of the log. The bytes are shared and never changed.
struct entry {
  uint64_t term = 0;
  entry_type type = entry_type::command;
  std::shared_ptr<const std::string> data;
};

/// What a member of a group may do.
enum class server_role : uint8_t {
  /// Receives the log, does not count.
  standby = 0,
  voter = 1,
};

struct server {
  server_id id = 0;
  server_role role = server_role::voter;

  friend bool operator==(const server&, const server&) = default;
};

/// The members of a group, in the order of their ids, as of the entry at `index`.
struct membership {
  uint64_t index = 0;
  std::vector<server> servers;

  /// The member with this id; nullptr if there is none.
  const server* find(server_id id) const;
  size_t voters() const;

  friend bool operator==(const membership&, const membership&) = default;
};

/// The state of the group up to and including `index`, without its content.
struct snapshot_point {
  uint64_t index = 0;
  uint64_t term = 0;
  membership members;
};

/// Term and vote: durable before any message of the same effects leaves.
struct hard_state {
  uint64_t term = 0;
  server_id vote = 0;
};

/// The last entry of a log. A log with a greater one is more up to date.
struct log_end {
  uint64_t term = 0;
  uint64_t index = 0;

  friend auto operator<=>(const log_end&, const log_end&) = default;
};

/// What a server must remember of a replica that it has removed. A member that never heard of its
/// own removal still counts on the server's vote.
struct removed_replica {
  hard_state hard;
  log_end last;
};

/// What is on disk when a replica starts. All empty for a server that is to join.
struct stored_state {
  hard_state hard;
  std::optional<snapshot_point> snapshot;
  /// Index of `entries.front()`; at most snapshot index + 1. Entries that end before the snapshot
  /// must not be given.
  uint64_t first_index = 1;
  /// The entries on disk. `data` is needed for changes and barriers; null for others whose bytes
  /// `entry_reader` finds.
  std::vector<entry> entries;
  /// The committed history as of the last compaction or installed snapshot.
  log_history history = {};
  /// Those of `entries` up to this index are known to be committed.
  uint64_t committed = 0;
  /// Of an earlier replica of this server.
  removed_replica removed = {};
};

/// The history of the log that a replica starts with.
log_history history_of(const stored_state& stored);

/// The first log of a new group: a change with these members at index 1, term 1.
stored_state newborn_group(std::vector<server> members);

/// A message for another member, encoded. Losing, repeating, delaying and reordering it is
/// harmless, but entries that are overtaken are sent again.
struct outgoing {
  server_id to = 0;
  std::string bytes;
  /// It does not depend on earlier messages, so it need not wait behind them.
  bool may_overtake = false;
};

/// This replica must take the state of another member: its log ends too early.
struct snapshot_offer {
  server_id from = 0;
  snapshot_point point;
};

/// What the owner has to do after a call, in this order.
struct effects {
  /// Make term and vote durable.
  std::optional<hard_state> hard;
  /// Remove the entries from this index on.
  std::optional<uint64_t> truncate_from;
  /// Write these entries, the first of them at `first_index`; then call `entries_persisted`.
  uint64_t first_index = 0;
  std::vector<entry> append;
  /// Send these, not before `hard` (of this or an earlier call) is durable. A leader's own entries
  /// need not be.
  std::vector<outgoing> messages;
  /// Discard what is being written of the log, fetch the state as of this point, make it durable,
  /// remove the log, and call `snapshot_installed`.
  std::optional<snapshot_offer> install;
  /// Role, term or leader may have changed: look at the accessors.
  bool state_changed = false;

  /// Appends the effects of a later call.
  void merge(effects&& later);
};

/// Why a proposal was not taken.
enum class propose_error : uint8_t {
  /// Not the leader, or leadership is being transferred.
  not_leader,
  /// A change of membership is not committed yet, or no entry of the own term is.
  change_in_progress,
  /// The wish makes no sense: unknown server, or more than one server changes.
  invalid,
};

/// The sentence for people.
std::string_view to_string(propose_error error);

enum class member_role : uint8_t { follower, candidate, leader };

/// How far a standby is.
enum class catch_up_state : uint8_t { none, running, aborted, finished };

/// Reads entries back from the disk: up to `last`, at most `max_bytes` of data but at least one.
/// False ends the replica (the disk failed).
using entry_reader
  = std::function<bool(uint64_t first, uint64_t last, size_t max_bytes, std::vector<entry>& out)>;

/// Bounds and intervals of a replica.
struct core_options {
  server_id id = 0;
  /// Of the generator that draws election time-outs.
  uint32_t seed = 1;
  /// Differs each time the node starts. With 0 the replica does not compare leaders with its
  /// history, as in releases up to 0.2.0.
  uint64_t leader_mark = 0;
  uint32_t election_timeout_ms = 1'000;
  uint32_t heartbeat_ms = 100;
  uint32_t install_timeout_ms = 30'000;
  /// Entries sent to one member and not acknowledged.
  uint32_t max_inflight_entries = 32;
  /// The same in bytes, which one entry may exceed. A slow member gets less; see `member_flow`.
  size_t max_inflight_bytes = size_t{4} << 20;
  /// Bytes of entries in one message; at least one entry goes, however large.
  size_t max_message_bytes = size_t{2} << 20;
  /// Bytes of durable entries that are kept in memory for slow members; older ones are read back.
  size_t max_cached_bytes = size_t{16} << 20;
};

} // namespace touchline::consensus
