// nodes, partitions.
#include "nodes/access/membership_report.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/command_line/commands/membership_commands.hpp"

#include <memory>
#include <string>

namespace touchline::nodes {

namespace {

void add_resize(CLI::App& nodes, arguments& args, chosen_command& chosen) {
  auto* command = nodes.add_subcommand("resize", "Drain and remove all nodes above a count");
  command->footer(
    "Waits until the remaining nodes hold all replicas. Nodes with higher IDs then cannot join "
    "until you run it again with a larger count. It is safe to repeat or interrupt.");
  command->add_option("COUNT", args.node, "Highest node ID to keep")
    ->required()
    ->check(CLI::Range(uint32_t{1}, max_node_id));
  auto timeout = std::make_shared<int>(600);
  command->add_option("--timeout", *timeout, "Seconds to wait (default: 600)")
    ->check(CLI::Range(1, 604'800));
  on_chosen(
    *command, args, chosen,
    [&args, timeout](const common_options& options) {
      return resize_nodes(options, args.node, std::chrono::seconds{*timeout});
    },
    cluster_file::connect_by_default);
}

void add_pin_commands(CLI::App& partitions, arguments& args, chosen_command& chosen) {
  auto* transfer
    = partitions.add_subcommand("transfer", "Transfer leadership of a partition to another node");
  transfer->footer("The partition stays pinned to the node until you run `partitions unpin`. "
                   "Another node leads while that one is down, draining or slow, or has a broken "
                   "link.");
  auto* unpin = partitions.add_subcommand("unpin", "Cancel a transfer or a pin");
  for (auto* command : {transfer, unpin})
    command->add_option("PARTITION", args.partition, "Partition number, starting at 0")->required();
  transfer->add_option("NODE", args.node, "ID of the new leader")->required();
  on_chosen(
    *transfer, args, chosen,
    [&args](const common_options& options) {
      return transfer_partition(options, args.partition, args.node);
    },
    cluster_file::connect_by_default);
  on_chosen(
    *unpin, args, chosen,
    [&args](const common_options& options) { return unpin_partition(options, args.partition); },
    cluster_file::connect_by_default);
}

} // namespace

void add_membership_commands(CLI::App& app, arguments& args, chosen_command& chosen) {
  auto* nodes = app.add_subcommand("nodes", "List, drain or remove the nodes of a cluster");
  nodes->require_subcommand(0, 1);
  auto add = [&](cluster::ChangeNode::Wish wish, const char* description) {
    auto* command = nodes->add_subcommand(std::string(name_of(wish)), description);
    command->add_option("ID", args.node, "Node ID")->required()->check(CLI::Range(1, 65'535));
    on_chosen(
      *command, args, chosen,
      [&args, wish](const common_options& options) {
        return change_node(options, wish, args.node);
      },
      cluster_file::connect_by_default);
  };
  add(cluster::ChangeNode::DRAIN, "Move all leaders and replicas off a node");
  add(cluster::ChangeNode::UNDRAIN, "Put a drained node back into service");
  add(cluster::ChangeNode::REMOVE, "Remove a node from the cluster and reassign its replicas");
  add_resize(*nodes, args, chosen);
  add_report_output(*nodes, args);
  add_common(*nodes, args);
  nodes->callback([nodes, &args, &chosen] {
    if (nodes->get_subcommands().empty())
      chosen = [&args] {
        auto options = resolve(args, cluster_file::connect_by_default);
        return options ? print_nodes(*options) : 1;
      };
  });
  auto* confirm = app.add_subcommand("confirm-time", "Confirm that the cluster's clock is right");
  confirm->footer(
    "After an outage or a jump of the clock, deletion and expiry wait for up to a day. "
    "This ends the wait. Check the servers' date first, because deletions cannot be "
    "undone.");
  add_report_output(*confirm, args);
  on_chosen(*confirm, args, chosen, confirm_cluster_time, cluster_file::connect_by_default);
  auto* partitions
    = app.add_subcommand("partitions", "List partitions with their leaders and replicas");
  partitions->require_subcommand(0, 1);
  add_pin_commands(*partitions, args, chosen);
  add_report_output(*partitions, args);
  add_common(*partitions, args);
  partitions->callback([partitions, &args, &chosen] {
    if (partitions->get_subcommands().empty())
      chosen = [&args] {
        auto options = resolve(args, cluster_file::connect_by_default);
        return options ? print_partitions(*options) : 1;
      };
  });
}

} // namespace touchline::nodes
