// The inside of a core: C-Raft, the log that is kept for it, and the filters around it.
#pragma once

#include "nodes/consensus/entry_log.hpp"
#include "nodes/consensus/filters.hpp"
#include "nodes/consensus/member_flow.hpp"
#include "nodes/consensus/membership_history.hpp"
#include "nodes/consensus/message.hpp"
#include "nodes/consensus/pending_writes.hpp"
#include "nodes/consensus/raft_library.hpp"
#include "nodes/consensus/types.hpp"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace touchline::consensus {

/// What `state_changed` is about.
struct outlook {
  explicit outlook(const raft& library)
    : state{library.state},
      term{library.current_term},
      transferee{raft_transferee(&library)} {
    // nop
  }

  friend bool operator==(const outlook&, const outlook&) = default;

  unsigned short state;
  uint64_t term;
  server_id transferee;
};

/// The `leadership::mark` in a barrier; 0 for other entries.
uint64_t mark_of(const entry& x);

class implementation {
public:
  implementation(const core_options& chosen, entry_reader entries_of_disk);
  implementation(const implementation&) = delete;
  implementation& operator=(const implementation&) = delete;
  ~implementation();

  // -- steps: each feeds the library one event and takes what it answers
  // ---------------------------

  /// C-Raft's error, 0 for none. `entries` are those that the event brings, from `first_index` on.
  int step(raft_event& event, effects& out, const std::vector<entry>* entries = nullptr,
           uint64_t first_index = 0);
  /// The same for an event that may not fail.
  void must(raft_event& event, effects& out, const std::vector<entry>* entries = nullptr,
            uint64_t first_index = 0);
  void step_start(const snapshot_point* point, uint64_t first, const std::vector<entry>& entries,
                  effects& out);
  void step_receive(message& incoming, effects& out);
  void step_timeout(effects& out);
  int step_submit(const std::vector<entry>& entries, effects& out);
  void step_configuration(uint64_t index, effects& out);
  void step_compacted(const snapshot_point& point, uint64_t trailing, effects& out);
  void step_installed(const snapshot_point& point, effects& out);

  // -- what an event is followed by ---------------------------------------------------------------

  /// Everything that the library leaves to its user after a step, until nothing is left.
  void settle(effects& out);
  void apply_committed_change(effects& out);
  void begin_term_with_barrier(effects& out);
  void append_barrier(effects& out);
  void stand_if_waiting(effects& out);
  /// Gives a sole voter a term of its own before it elects itself; false when there is no need.
  bool renew_term_of_sole_voter(effects& out);

  // -- parts of receiving -------------------------------------------------------------------------

  void receive(message& incoming, effects& out);
  /// Whether a leader that is not outdated lacks entries that are committed here.
  bool contradicts_history(const message& incoming) const;
  replica_facts facts(const message& incoming) const;
  /// F6: a second change can only follow a committed one.
  void commit_change_before(const message& incoming, effects& out);
  /// F9, F11, F12: who votes, and when.
  void step_vote_request(message& incoming, effects& out);
  void step_vote_request_as_voter(message& incoming, effects& out);
  /// Whether a candidate with this log may have the vote of a replica that takes over a state.
  bool is_behind_replaced_log(const vote_request& x) const;
  /// F13, and the end of an offer whose member has caught up.
  void step_append_result(message& incoming, effects& out);
  void note_leader(const message& incoming);
  void note_up_to_date(const message& incoming);

  // -- what the library answers -------------------------------------------------------------------

  void collect(const raft_update& update, effects& out, const std::vector<entry>* entries,
               uint64_t first_index);
  void collect_entries(const raft_update& update, effects& out, const std::vector<entry>* entries,
                       uint64_t first_index);
  void collect_message(const raft_message& outgoing, effects& out);
  void collect_install(const raft_update& update, effects& out);
  void note_offer(server_id to);
  void send(const message& what, bool may_overtake, effects& out);

  // -- what a leader sends ------------------------------------------------------------------------

  /// Null unless this replica leads and `to` is a member.
  member_flow* flow_to(server_id to);
  /// Whether the log has what a member needs whose own log ends at `index`.
  bool can_continue_from(uint64_t index) const;
  /// F14: the library wants to send entries or a heartbeat.
  void collect_append(server_id to, const raft_append_entries& append, effects& out);
  /// Sends each member the entries for which it has room, and the checks that are due.
  void replicate(effects& out);
  /// Sends entries if it is known where the member's log ends.
  void continue_sending(server_id to, member_flow& flow, bool is_hurried, effects& out);
  void send_entries(server_id to, member_flow& flow, bool is_hurried, effects& out);
  void send_append(server_id to, uint64_t previous, std::vector<entry> entries, bool may_overtake,
                   effects& out);

  // -- life ---------------------------------------------------------------------------------------

  void open();
  void close();
  /// Begins again as if from disk, with this state and an empty log.
  void reopen_at(const snapshot_point& point, effects& out);
  /// A state that another member gave may be of a later term than any that this replica heard of.
  void reach_term_of(const snapshot_point& point, effects& out);
  void advance(uint64_t now_ms);
  bool usable() const { return started && failure.empty(); }
  void fail(std::string reason);

  // -- questions ----------------------------------------------------------------------------------

  member_role role() const;
  uint64_t library_leader() const;
  server_id leader() const;
  uint64_t offered_index(server_id id) const;
  bool is_voter() const;
  bool is_sole_voter() const;
  log_end own_end() const { return {log.term_of(log.last()), log.last()}; }
  /// It is still catching up after a removal, so the members in its log may be long out of date.
  bool is_behind_removed_log() const { return own_end() < removed_end; }
  bool leads_in(uint64_t term) const;
  bool may_submit() const;
  bool own_term_committed() const;
  const membership& committed_members() const;

  core_options options;
  std::string address;
  raft library{};
  /// Data of this replica's barriers, C-Raft's and ours.
  std::shared_ptr<const std::string> barrier_data;
  entry_log log;
  log_history history;
  server_id refused_leader = 0;
  membership_history members;
  pending_writes writes;
  /// Of the newest snapshot; index 0 for none.
  snapshot_point snapshot;
  std::optional<snapshot_offer> offer;
  hard_state hard;
  uint64_t commit_index = 0;
  /// A change up to here is committed, whether or not `commit_index` says so.
  uint64_t committed_change = 0;
  uint64_t now = 0;
  /// The term in which the library's idea of the leader is right.
  uint64_t leader_term = 0;
  uint64_t leader_heard_at = 0;
  uint64_t up_to_date_at = 0;
  /// A leader's commit index that this replica has yet to reach, and when it was announced.
  std::optional<std::pair<uint64_t, uint64_t>> announced_commit;
  /// The term that a sole voter began in order to lead.
  uint64_t sole_voter_term = 0;
  /// The leader, and its term, that this replica wants to succeed once its log is durable.
  std::optional<std::pair<server_id, uint64_t>> successor_of;
  /// The leader that this replica is cut off from, until it hears of one; 0 for none.
  server_id lost_leader = 0;
  /// The newest request for a vote that was refused because of the leader, and when.
  std::optional<message> early_request;
  uint64_t early_request_at = 0;
  /// The last entry of the log that an offered state takes the place of.
  uint64_t replaced_index = 0;
  uint64_t replaced_term = 0;
  /// The end of the log that an earlier replica of this server had. It still counts for votes.
  log_end removed_end;
  /// Of the leader of a term: the last snapshot offered to each member that has not caught up yet.
  std::map<server_id, uint64_t> offered;
  uint64_t offered_term = 0;
  /// Of the leader of a term.
  std::map<server_id, member_flow> flows;
  uint64_t flows_term = 0;
  /// The library's version of `append_entries`.
  uint8_t append_version = 0;
  /// Of the message that is being received.
  bool answers_stale_term = false;
  server_id install_from = 0;
  uint64_t malformed = 0;
  std::string failure;
  bool started = false;
};

} // namespace touchline::consensus
