// Remembers where the cluster wants a group's replicas and its leader, and decides when the leader
// takes the next step towards that. member_steps.hpp chooses the steps themselves.
#pragma once

#include "nodes/cluster/replicas/lag_watch.hpp"
#include "nodes/cluster/replicas/member_steps.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"
#include "nodes/cluster/replicas/replica_network.hpp"
#include "nodes/cluster/replicas/replica_options.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <optional>
#include <vector>

namespace touchline::cluster {

/// The wanted placement of one group, as one of its replicas knows it.
class member_placement {
public:
  member_placement(const replica_options& options, const replica_network& network,
                   uint32_t partition)
    : options_{options},
      network_{network},
      partition_{partition} {}

  void place(place_replicas&& x, bool leads);

  /// The replica starts without having seen an election.
  void note_new_group(int64_t now_ms) { new_until_ms_ = now_ms + options_.balance_ms; }
  void note_leadership_won(int64_t now_ms) { preferred_seen_ms_ = now_ms; }
  void note_leadership_lost() { is_pin_new_ = false; }
  void note_members_changed(int64_t now_ms) { hurried_until_ms_ = now_ms + options_.upkeep_ms; }

  /// The time until the next upkeep. It is short just after a change, because a new member takes
  /// three steps, most of which are done after one round trip.
  int64_t upkeep_pause_ms(int64_t now_ms) const;

  /// Call it regularly on a leader. Returns true if `behind` has changed.
  bool watch_lag(const consensus::core& core, int64_t now_ms);
  void forget_lag() { lag_.clear(); }

  /// The nodes that are connected but do not keep up with the log.
  const std::vector<uint32_t>& behind() const { return lag_.behind(); }

  /// The leader's next step towards the wanted members.
  member_step next_step(const consensus::core& core) const;

  /// Call it regularly on a leader that has the wanted members. Returns the preferred leader's node
  /// when that has kept up for long enough to take over.
  std::optional<uint32_t> due_leader(const consensus::core& core, bool offers_snapshot,
                                     int64_t now_ms);

  /// For a leader that has to leave the group: the preferred leader's node if that can take over
  /// now, and otherwise 0.
  uint32_t ready_leader(const consensus::core& core) const;

  /// The voter on `node`, or with 0 on any other node, that can take over from this leader.
  tl::expected<consensus::server_id, refusal> successor(const consensus::core& core,
                                                        uint32_t node) const;

  /// Adds the pin, if there is one. `core` is null while the replica is stopped.
  void put_into(ReplicaStatus& status, const consensus::core* core, bool leads) const;

private:
  bool is_connected(consensus::server_id id) const;
  bool keeps_up(const consensus::core& core, consensus::server_id id) const;
  group_view view(const consensus::core& core) const;

  const replica_options& options_;
  const replica_network& network_;
  const uint32_t partition_;
  std::vector<consensus::server_id> wanted_;
  zone_layout layout_;
  leader_pin pin_;
  /// The pin is new, so its node takes over without the usual wait.
  bool is_pin_new_ = false;
  int64_t hurried_until_ms_ = 0;
  /// Since when the preferred leader has been ready to take over.
  int64_t preferred_seen_ms_ = 0;
  int64_t new_until_ms_ = 0;
  lag_watch lag_;
};

} // namespace touchline::cluster
