// How the leader of a group brings its members closer to those that the cluster wants: one change
// at a time. A voter is removed only after its replacement has become one, and only while a
// majority of the remaining voters responds. Knows no actor.
#pragma once

#include "nodes/cluster/replicas/leader_pin.hpp"
#include "nodes/cluster/replicas/zone_layout.hpp"
#include "nodes/consensus/types.hpp"

#include <cstdint>
#include <functional>
#include <vector>

namespace touchline::cluster {

/// A group as its leader sees it.
struct group_view {
  consensus::server_id self = 0;
  std::vector<consensus::server> members;
  /// Where the cluster wants the group, the preferred leader first.
  std::vector<consensus::server_id> wanted;
  /// Whether the node of a server seems to be there.
  std::function<bool(consensus::server_id)> is_connected;
  /// How far a standby is.
  std::function<consensus::catch_up_state(consensus::server_id)> catch_up_of;
  /// How far a member's log is known to reach.
  std::function<uint64_t(consensus::server_id)> match_of;
  zone_layout layout = {};
  /// The nodes that are connected but do not keep up with the log.
  std::vector<uint32_t> behind = {};
  leader_pin pin = {};
};

enum class member_move : uint8_t {
  /// The members are those that are wanted, or as near as they can be for now.
  none,
  /// A standby catches up.
  wait,
  /// The members become `members`, by their ids.
  change,
  /// It has to be watched how `server` catches up.
  catch_up,
  /// The leader is not wanted: it hands leadership over, and the next one removes it.
  hand_over,
};

struct member_step {
  member_move move = member_move::none;
  std::vector<consensus::server> members;
  consensus::server_id server = 0;
};

member_step next_member_step(const group_view& group);

/// Whether a member's node has come back with an empty directory. The node is then connected, but
/// this replica is gone.
bool is_replaced(const std::vector<consensus::server_id>& wanted, consensus::server_id id);

/// The nodes of those members that vote.
std::vector<uint32_t> voter_nodes(const std::vector<consensus::server>& members);

/// The first wanted server or, while that is away, another one in the leader zone. While a pin
/// yields, a voter that has no obstacle itself.
consensus::server_id preferred_leader(const group_view& group);

/// How a pinned group's pin stands. `leads` says whether `group.self` is its leader.
PinState pin_state_of(const group_view& group, bool leads);

/// Who takes over from the leader: of the connected voters, on `node` or, with 0, on any, the one
/// that is furthest, rather one that is wanted. 0 for nobody.
consensus::server_id successor_in(const group_view& group, uint32_t node);

} // namespace touchline::cluster
