// Consensus of one replication group (a partition) as a pure state machine: no disk, no network, no
// clock of its own. The one place that knows C-Raft is this folder; everybody else sees
// propose, committed, leadership, membership.
//
// Every call returns `effects`: what its owner has to do, in the order in which they are listed.
// The owner is an actor with LMDB and CAF behind it, or a simulation.
#pragma once

#include "nodes/consensus/types.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::consensus {

class implementation;

/// One replica of one group. Times are milliseconds of a clock that the owner chooses; one that
/// goes back stands still. Not thread safe. A call that finds the library in an error, or foreign
/// bytes that break its contract, sets `failure()`: the owner drops the replica and starts a new
/// one from disk.
class core {
public:
  core(const core_options& options, entry_reader reader);
  core(const core&) = delete;
  core& operator=(const core&) = delete;
  ~core();

  // -- events -------------------------------------------------------------------------------------

  /// Once, first.
  effects start(stored_state stored, uint64_t now_ms);

  /// A message of a member. Bytes that are no message are ignored and counted by `malformed()`.
  effects receive(std::string_view bytes, uint64_t now_ms);

  /// To be called at `next_timeout_ms()`, or later, or earlier: it looks whether anything is due.
  effects tick(uint64_t now_ms);

  /// The entries up to `index`, whose term was `term` when they were handed out, are durable: once
  /// for every `append`, in their order; several may be reported as the last of them. Ignored when
  /// they were truncated or replaced since. The `entry_reader` must be able to give them.
  effects entries_persisted(uint64_t index, uint64_t term, uint64_t now_ms);

  /// The state of an offer, or a later one, is durable and the log removed; `point` says as of
  /// when, with the membership that was in force then.
  effects snapshot_installed(const snapshot_point& point, uint64_t now_ms);

  /// The owner's state is durable up to `index` (committed); all entries but the last `trailing`
  /// before it may go from the log; nothing happens unless the entry at `index` is durable. Returns
  /// the snapshot point that has to be made durable before entries are removed up to `first_index()
  /// - 1`; nothing when there is nothing to gain.
  std::optional<snapshot_point> compact(uint64_t index, uint64_t trailing, uint64_t now_ms,
                                        effects& out);

  /// Continues the history with the committed one of the member whose state is being installed.
  /// The caller has checked that the two do not differ.
  void adopt_history(const log_history& source);

  // -- wishes, of the leader ----------------------------------------------------------------------

  /// Appends commands; the index of the first is `last_index() + 1` before the call.
  tl::expected<effects, propose_error> propose(
    std::vector<std::shared_ptr<const std::string>> commands, uint64_t now_ms);

  /// Changes the membership by one server: added as standby, promoted, or removed. The leader
  /// cannot remove itself (transfer first), and a voter does not become a standby again (remove
  /// it).
  tl::expected<effects, propose_error> change(std::vector<server> members, uint64_t now_ms);

  /// Begins to watch how a standby catches up; no change is possible until that has an end. It is
  /// aborted after 5 s, or 10 rounds, without success.
  effects catch_up(server_id id, uint64_t now_ms);
  catch_up_state catch_up_of(server_id id) const;

  /// Hands leadership to a voter (0: to the one that is furthest).
  tl::expected<effects, propose_error> transfer(server_id to, uint64_t now_ms);

  /// The connection to the leader has ended, or its process. From now on, and for a request that
  /// came a moment too early, this replica votes as if it had none, until it hears of one.
  effects leader_lost(uint64_t now_ms);

  /// Stands for election if it is a voter and follows, without waiting for its time, as soon as its
  /// own log is durable. Nothing comes of it while most voters hear of the leader. Forgotten when
  /// this replica hears of it as well.
  effects stand_for_election(uint64_t now_ms);

  // -- facts --------------------------------------------------------------------------------------

  member_role role() const;
  uint64_t term() const;
  /// The leader of the current term, as far as it is known; 0 for nobody.
  server_id leader() const;
  server_id id() const;
  /// What the next replica of this server needs if this one is removed now.
  removed_replica as_removed() const;
  /// The highest index known to be committed. Never goes back.
  uint64_t commit_index() const;
  /// The last time as of which this replica knew all that was committed; 0 if it has not since it
  /// started.
  uint64_t up_to_date_ms() const;
  /// The last entry that the `entry_reader` can give.
  uint64_t readable_index() const;
  /// The first and the last entry in the log; first = last + 1 when it is empty.
  uint64_t first_index() const;
  uint64_t last_index() const;
  /// Term of the entry at `index`; 0 when it is not known.
  uint64_t term_of(uint64_t index) const;
  /// The snapshot point of a state that has everything up to `index`, which is in the log.
  snapshot_point point_at(uint64_t index) const;
  /// The membership in force, committed or not, and the newest committed one.
  const membership& members() const;
  const membership& committed_members() const;
  /// Of the leader: how far a member's log is known to reach; 0 for unknown.
  uint64_t match_index(server_id id) const;
  /// Of the leader: the snapshot that was offered to a member, until the member has installed it
  /// and caught up with the log; otherwise 0. Compacting the log withdraws the offer, and the
  /// member may then have to copy a second snapshot.
  uint64_t offered_index(server_id id) const;
  /// True between an offer and `snapshot_installed`: nothing may be applied.
  bool installing() const;
  /// When `tick` wants to be called.
  uint64_t next_timeout_ms() const;
  /// The entries from `first` to `last`, from memory or through the reader; stops at `max_bytes`
  /// but gives at least one. Empty when they are gone or the reader failed.
  std::vector<entry> entries(uint64_t first, uint64_t last, size_t max_bytes) const;
  /// Which leaders wrote the log. Unlike `commit_index`, what it calls committed survives a
  /// restart.
  const log_history& history() const;
  /// The last leader whose message was ignored because it contradicts committed entries; 0 for
  /// none.
  server_id refused_leader() const;
  /// Messages that were no messages, or broke the contract.
  uint64_t malformed() const;
  /// Why this replica cannot go on; empty while it can.
  const std::string& failure() const;

private:
  std::unique_ptr<implementation> impl_;
};

} // namespace touchline::consensus
