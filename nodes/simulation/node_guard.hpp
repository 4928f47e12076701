// What the main actor of a node does about its data directory, for simulated nodes: it tells the
// others which start of which directory this is, and keeps the replicas of one that lacks something
// away from every vote.
#pragma once

#include "nodes/cluster/membership/directory_watch.hpp"
#include "nodes/cluster/membership/node_messages.hpp"
#include "nodes/simulation/simulated_links.hpp"

#include <caf/event_based_actor.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace touchline::simulated {

/// How a guard acts on its node.
struct guarded_node {
  /// Brings news to another node, or loses them.
  std::function<void(uint32_t node, const cluster::News& news)> tell;
  /// The two know that nothing is wrong with this one; false when they knew already.
  std::function<bool(const cluster::Life& other)> meet;
  /// Ends the replicas.
  std::function<void()> stand_apart;
  /// The others have everything: the node begins anew with an empty disk.
  std::function<void()> renew;
  /// Null on a node that neither relays nor is relayed.
  std::shared_ptr<simulated_links> links;
};

class node_guard : public caf::event_based_actor {
public:
  node_guard(caf::actor_config& config, std::shared_ptr<cluster::node_environment> environment,
             uint32_t nodes, guarded_node node);

  caf::behavior make_behavior() override;

private:
  struct known_leader {
    uint64_t term = 0;
    uint32_t node = 0;
  };

  void tick();
  void tell(uint32_t node) const;
  void hear(const cluster::news_input& x);
  void learn_leader(uint32_t partition, uint64_t term, uint32_t node);

  std::shared_ptr<cluster::node_environment> environment_;
  cluster::directory_watch directory_;
  uint32_t nodes_;
  guarded_node node_;
  cluster::ClusterMap map_;
  std::vector<known_leader> leaders_;
  int64_t told_ms_ = 0;
};

} // namespace touchline::simulated
