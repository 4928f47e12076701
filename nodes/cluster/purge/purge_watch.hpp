// Follows the purge that the cluster map orders, and keeps a node that has missed it from serving.
// See docs/adr/0073-purging.md.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/node_environment.hpp"
#include "nodes/cluster/purge/file_purge.hpp"

#include <caf/fwd.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <string>

namespace touchline::cluster {

/// A purge whose logs are not cut after this time is reported as a trouble.
inline constexpr int64_t slow_purge_ms = 10'000;

/// Part of the node's actor.
class purge_watch {
public:
  explicit purge_watch(std::shared_ptr<node_environment> environment);

  /// The map has a purge with this number, or 0 for none.
  void note_order(uint64_t number);

  /// Call it at every tick. `knows_leader`: of any partition.
  void look(const ClusterMap& map, const std::map<uint32_t, replica_news>& replicas,
            bool knows_leader, bool is_quarantined);

  /// Whether the node was down or cut off when a purge was ordered, and has not made up for it.
  bool is_late() const { return files_.tried_aside < missed_; }

  /// Why an operator should know of the purge, without a full stop; empty if all is well.
  std::string trouble() const;

  PurgeStatus status() const;
  void show_metrics(caf::actor_system& system) const;

private:
  uint64_t ordered() const { return state_.ordered; }
  bool is_pending() const { return files_.completed < ordered(); }
  bool is_slow() const;
  std::string find_obstacle(const ClusterMap& map,
                            const std::map<uint32_t, replica_news>& replicas) const;
  bool erases_staged(uint32_t partition) const;
  void hold_back() const;

  std::shared_ptr<node_environment> environment_;
  purge_state& state_;
  file_purge_progress files_;
  /// The newest purge that the node heard of while it knew no leader.
  uint64_t missed_ = 0;
  bool knows_leader_ = false;
  bool has_known_leader_ = false;
  int64_t ordered_ms_ = 0;
  /// Why the files cannot be cleaned yet.
  std::string obstacle_;
};

} // namespace touchline::cluster
