// What a cluster says of its nodes and partitions, gathered from all nodes that answer.
#pragma once

#include "nodes/access/connect_access.hpp"
#include "nodes/cluster/health/zone_risks.hpp"

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// The nodes as they see themselves, by id; those that are not connected do not answer.
std::vector<cluster::NodeStatus> read_statuses(cluster_access& access);

/// Adds the nodes that answer this program but did not answer the node that it asked, and reports
/// the links that these nodes lack. The nodes themselves cannot tell such a link from a stopped
/// peer.
std::vector<cluster::NodeStatus> with_cut_off_nodes(cluster_access& access,
                                                    std::vector<cluster::NodeStatus> found);

/// The map of the cluster, as a node that is connected has it.
tl::expected<cluster::ClusterMap, refusal> read_map(cluster_access& access);

/// The ids of the nodes of the map, in order; empty when nobody answers.
std::vector<uint32_t> read_known_nodes(cluster_access& access);

/// The same for a map that has been read.
std::vector<uint32_t> known_nodes(const cluster::ClusterMap& map);

/// Whether any node names a zone.
bool names_zones(const cluster::ClusterMap& map);

/// The zone that the map has for a node; empty for none.
std::string zone_of(const cluster::ClusterMap& map, uint32_t node);

/// The zones whose loss would stop partitions, given the voters and the nodes that have answered.
std::vector<cluster::zone_risk> zone_risks_of(const std::vector<cluster::NodeStatus>& nodes,
                                              const cluster::ClusterMap& map);

/// Lines for the end of a list of nodes: the leader zone, and a warning for each of these risks.
std::string zone_notes(const std::vector<cluster::NodeStatus>& nodes,
                       const cluster::ClusterMap& map);

/// Where a node is: "127.0.0.1:7401", or "[::1]:7401".
std::string address_of(const cluster::Node& node);

/// Replicas by node, and by partition and node.
using replicas_of_partition = std::map<uint32_t, cluster::ReplicaStatus>;
using replicas_by_partition = std::map<uint32_t, replicas_of_partition>;

/// A partition, as its replicas tell it.
struct partition_summary {
  /// The node that leads it; 0 for none.
  uint32_t leader = 0;
  /// Of the leader, or else of the replica that knows the newest term.
  cluster::ReplicaStatus newest;
  /// Entries that the slowest replica that answers has not applied, of those that are committed.
  uint64_t lag = 0;
  /// The entry up to which the log was replaced by the content.
  uint64_t last_snapshot = 0;
  /// Nodes that should have a replica and do not answer.
  std::vector<uint32_t> silent;
};

partition_summary summary_of(const replicas_of_partition& replicas);

replicas_by_partition replicas_of(const std::vector<cluster::NodeStatus>& nodes);

/// "active" or "draining".
std::string_view state_of(const cluster::NodeStatus& node);

/// How many partitions a node leads.
size_t led_by(const cluster::NodeStatus& node);

nlohmann::json to_json(const cluster::ReplicaStatus& replica);
nlohmann::json to_json(const cluster::NodeStatus& node);

/// What nodes find wrong with a node, others or itself.
std::vector<cluster::Trouble> troubles_of(const std::vector<cluster::NodeStatus>& nodes,
                                          uint32_t id);

/// Whether a node is connected and lacks committed entries, and nothing else is known to keep it
/// from getting them. It need not be one of `nodes`, because its answer may be late.
bool is_catching_up(const std::vector<cluster::NodeStatus>& nodes, uint32_t id);

/// What these nodes find wrong with one that does not answer, as "; kind: text" for each trouble.
std::string troubles_text(const std::vector<cluster::NodeStatus>& nodes, uint32_t id);

/// What is wrong with a node of these, for people; empty when nothing is.
std::string health_of(const std::vector<cluster::NodeStatus>& nodes,
                      const cluster::NodeStatus& node);

/// `{"nodes":[…],"known":[ids]}`, and the zones if there are any.
nlohmann::json nodes_json(const std::vector<cluster::NodeStatus>& nodes,
                          const cluster::ClusterMap& map);

/// The name of a pin's state in JSON and CSV: "held", "broken-link".
std::string_view name_of(cluster::PinState state);

/// Why the pinned node does not lead, as a clause: "node 2 is draining". Empty if it leads.
std::string pin_delay_text(uint32_t node, cluster::PinState state);

/// `{"node":2,"state":"draining","yielding":true,"reason":"node 2 is draining"}`; null for node 0.
nlohmann::json pin_json(uint32_t node, cluster::PinState state);

/// `[{"partition":…,"leader":…,"pin":…,"replicas":{"1":{…},…}},…]`; the leader is null when nobody
/// leads.
nlohmann::json partitions_json(const replicas_by_partition& partitions);

/// "drain", "undrain" or "remove".
std::string_view name_of(cluster::ChangeNode::Wish wish);

/// The question to the controller.
cluster::Request change_question(cluster::ChangeNode::Wish wish, uint32_t node);

/// The question to the leader of a partition: hand the leadership to a node.
cluster::Request transfer_question(uint32_t partition, uint32_t node);

} // namespace touchline::nodes
