// Commands about the cluster itself: its nodes, its partitions, who leads what.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/command_line/commands.hpp"

#include <chrono>
#include <cstdint>

namespace touchline::nodes {

/// Prints each node: state, version, what it leads and has, memory, disk, whom it is connected to.
int print_nodes(const common_options& options);

/// Prints each partition: leader, term, replicas with their roles and how far they are.
int print_partitions(const common_options& options);

/// Asks the controller to drain a node, to use it again or to forget it. Waits until the map says
/// so; what follows from it takes longer.
int change_node(const common_options& options, cluster::ChangeNode::Wish wish, uint32_t node);

/// Ends the doubt of a running server or cluster about its clock.
int confirm_cluster_time(const common_options& options);

/// Runs `resize_cluster` and prints its progress.
int resize_nodes(const common_options& options, uint32_t count, std::chrono::seconds timeout);

/// Switches on what is new, when all nodes know it.
int finish_upgrade(const common_options& options);

/// Makes a node the leader of a partition, and pins it there if the cluster can.
int transfer_partition(const common_options& options, uint32_t partition, uint32_t node);

/// Cancels a partition's pin.
int unpin_partition(const common_options& options, uint32_t partition);

} // namespace touchline::nodes
