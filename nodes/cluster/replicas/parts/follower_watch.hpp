// Finds out which log entries the other members of a group still need, before any are removed.
#pragma once

#include "nodes/cluster/replicas/replica_network.hpp"
#include "nodes/consensus/core.hpp"

#include <cstdint>
#include <vector>

namespace touchline::cluster {

/// What the other members need from a replica at one moment. Only a leader knows their progress.
struct follower_needs {
  /// For each connected member whose progress is known, the first entry that it may ask for.
  std::vector<uint64_t> wanted;
  /// The oldest snapshot that a member is copying or catching up from, or 0.
  uint64_t offered = 0;
  bool are_all_connected = true;
  /// The replica leads, and `wanted` does not cover every other member.
  bool is_progress_unknown = false;
};

/// Watches the other members for one replica.
class follower_watch {
public:
  /// A member that is away for less than this does not have to copy its snapshot again.
  static constexpr int64_t max_absence_ms = 30'000;

  explicit follower_watch(const replica_network& network) : network_{network} {}

  /// A member has asked for a piece of a snapshot.
  void note_piece_served(int64_t now_ms) { served_ms_ = now_ms; }

  follower_needs needs(const consensus::core& core, bool leads, int64_t now_ms) const;

private:
  const replica_network& network_;
  int64_t served_ms_ = 0;
};

} // namespace touchline::cluster
