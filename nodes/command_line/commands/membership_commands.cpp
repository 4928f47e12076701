#include "nodes/command_line/commands/membership_commands.hpp"

#include "messages/runtime/revision.hpp"
#include "nodes/access/cluster_resize.hpp"
#include "nodes/access/membership_report.hpp"
#include "nodes/access/node_request.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/cluster/health/troubles.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/command_line/chosen_cluster.hpp"
#include "nodes/command_line/commands/printed_report.hpp"
#include "nodes/command_line/standard_output.hpp"
#include "nodes/reports/cluster_reports.hpp"
#include "nodes/reports/pin_reports.hpp"
#include "nodes/reports/time_report.hpp"
#include "text/program_name.hpp"

#include <algorithm>
#include <chrono>
#include <iomanip>
#include <iostream>
#include <sstream>
#include <thread>

namespace touchline::nodes {

namespace {

tl::expected<std::unique_ptr<cluster_access>, std::string> connect(const common_options& options) {
  if (!options.connect && options.config.cluster)
    return tl::unexpected{std::string{no_local_node}};
  if (!options.connect)
    return tl::unexpected{no_cluster_found()};
  auto access = connect_for_command(options);
  if (!access)
    return tl::unexpected{access.error().text};
  return std::move(*access);
}

/// Of the reachable nodes, or of the standalone directory.
std::vector<cluster::NodeStatus> statuses_through(league_access& access) {
  if (auto* connected = dynamic_cast<cluster_access*>(&access))
    return read_statuses(*connected);
  cluster::Request question;
  question.set_status(true);
  if (const auto reply = ask_node(access, question))
    return {reply->status()};
  return {};
}

/// The reachable nodes whose data directories an older version could still open.
std::vector<uint32_t> nodes_open_to_rollback(league_access& access) {
  std::vector<uint32_t> out;
  for (const auto& x : statuses_through(access))
    if (const revision_pair needed{x.directory_revision(), x.directory_runtime_revision()};
        !needed.includes(current_revisions()))
      out.push_back(x.node().id());
  return out;
}

/// Why a reachable node prevents the upgrade, whatever the map has recorded about it.
std::optional<refusal> check_running_programs(cluster::ClusterMap map, league_access& access,
                                              const cluster::Node& newest) {
  const auto statuses = statuses_through(access);
  for (auto& node : *map.mutable_node()) {
    const auto status
      = std::ranges::find(statuses, node.id(), [](const auto& x) { return x.node().id(); });
    const auto& running = status == statuses.end() ? newest : status->node();
    node.set_version(running.version());
    node.set_runtime_revision(running.runtime_revision());
  }
  const auto finished = cluster::with_finished_upgrade(std::move(map), newest);
  return finished ? std::nullopt : std::optional{finished.error()};
}

/// A node that has just restarted needs a moment to reconnect and to put its version into the map,
/// so only a node that reports an older version is refused at once.
tl::expected<cluster::Reply, refusal> finish_cluster_upgrade(league_access& access,
                                                             const cluster::Request& finish,
                                                             const cluster::Node& newest) {
  constexpr std::chrono::seconds timeout{20};
  constexpr std::chrono::milliseconds interval{100};
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  cluster::Request question;
  question.set_map(true);
  while (true) {
    auto reply = ask_node(access, question);
    if (!reply)
      return reply;
    // A controller of an older version would finish its own upgrade and report success.
    if (auto older = check_running_programs(reply->map(), access, newest))
      return tl::unexpected{std::move(*older)};
    reply = cluster::with_finished_upgrade(reply->map(), newest).and_then([&](const auto&) {
      return ask_node(access, finish);
    });
    if (reply || (reply.error().code != CONFLICT && reply.error().code != UNAVAILABLE)
        || std::chrono::steady_clock::now() > deadline)
      return reply;
    std::this_thread::sleep_for(interval);
  }
}

/// Each node writes the new revision to its data directory a moment after it is committed. Until
/// then, an older version would open the directory after a crash.
int confirm_finished_upgrade(league_access& access, const std::string& result) {
  constexpr std::chrono::seconds timeout{20};
  constexpr std::chrono::milliseconds interval{20};
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  while (true) {
    const auto waiting = nodes_open_to_rollback(access);
    if (waiting.empty())
      break;
    if (std::chrono::steady_clock::now() > deadline)
      return fail("The new features are enabled, but the upgrade has not been written to the data "
                  "directory of "
                  + cluster::enumerate("node", waiting)
                  + ". Check the disk and the log there, then run this command again.");
    std::this_thread::sleep_for(interval);
  }
  return print_result(result);
}

int change_pin(const common_options& options,
               const std::function<reports::report_result(reports::pin_commands&)>& change) {
  auto access = connect(options);
  if (!access)
    return fail(access.error());
  cluster_questions questions{**access, user_and_host()};
  reports::pin_commands pins{**access, questions, program_name() + " partitions unpin"};
  return print_report(change(pins), options.format);
}

} // namespace

int print_nodes(const common_options& options) {
  auto through = options;
  // A single server reports its troubles through its local socket.
  if (!through.connect)
    through.connect = find_door(options.config);
  auto access = connect(through);
  if (!access)
    return fail(access.error());
  auto found = reports::nodes_report(**access, read_statuses(**access));
  // Unlike the shell, the command line does not shorten cells to fit the window.
  found.table = select_columns(*found.table,
                               {"Node", "Zone", "Address", "State", "Version", "Leads", "Replicas",
                                "Memory", "Disk", "Uptime", "Encryption", "Health"});
  return print_report(found, options.format);
}

int print_partitions(const common_options& options) {
  auto access = connect(options);
  if (!access)
    return fail(access.error());
  const auto partitions = replicas_of(read_statuses(**access));
  if (options.format != output_format::text)
    return print_report(reports::partitions_report(**access, partitions), options.format);
  // Scripts read this released layout, which has each replica's indexes.
  std::cout << "Partition  Term  Replicas: node, role, applied/last index (first index)\n";
  for (auto& [partition, replicas] : partitions) {
    uint64_t term = 0;
    std::ostringstream line;
    for (auto& [node, x] : replicas) {
      term = std::max(term, x.term());
      line << "  " << node << ' ' << x.role() << ' ' << x.applied_index() << '/' << x.last_index()
           << " (" << x.first_index() << ')' << (x.installing() ? " fetching snapshot" : "")
           << (x.failure().empty() ? "" : " " + x.failure());
    }
    std::cout << std::setw(9) << partition << std::setw(6) << term << line.str() << '\n';
  }
  return print_result(reports::placement_notes(partitions));
}

int change_node(const common_options& options, cluster::ChangeNode::Wish wish, uint32_t node) {
  auto access = connect(options);
  if (!access)
    return fail(access.error());
  auto reply = (*access)->ask(change_question(wish, node));
  return reply ? 0 : fail(reply.error().text);
}

int confirm_cluster_time(const common_options& options) {
  auto through = options;
  if (!through.connect)
    through.connect = find_door(options.config);
  if (!through.connect && !options.config.cluster)
    return fail("This command needs a running server. Start it, and use its --config or "
                "--data-dir, or --connect HOST:PORT for a cluster.");
  auto access = connect(through);
  if (!access)
    return fail(access.error());
  cluster_questions questions{**access, user_and_host()};
  return print_report(reports::confirm_time(questions), options.format);
}

int resize_nodes(const common_options& options, uint32_t count, std::chrono::seconds timeout) {
  auto access = connect(options);
  if (!access)
    return fail(access.error());
  const auto resized = resize_cluster(**access, count, timeout,
                                      [](const std::string& step) { std::cerr << step << '\n'; });
  if (!resized)
    return fail(resized.error().text);
  return print_result("The cluster has no nodes above node " + std::to_string(count) + ".\n");
}

int finish_upgrade(const common_options& options) {
  auto access = open_existing(options);
  if (!access)
    return fail(access.error().text);
  cluster::Request question;
  question.set_map(true);
  const auto before = ask_node(**access, question);
  if (!before)
    return fail(before.error().text);
  const auto is_standalone = before->map().cluster().empty();
  cluster::Node newest;
  cluster::describe_program(newest);
  cluster::Request finish;
  finish.set_finish_upgrade(true);
  if (auto reply = is_standalone ? ask_node(**access, finish)
                                 : finish_cluster_upgrade(**access, finish, newest);
      !reply)
    return fail(reply.error().text);
  if (!is_standalone)
    return confirm_finished_upgrade(
      **access, "The upgrade is finished. The new features are enabled, and nodes with an "
                "older version can no longer join.\n");
  const auto after = ask_node(**access, question);
  if (!after)
    return fail(after.error().text);
  if (cluster::finished_revision(after->map()) < current_revision()
      || after->map().runtime_revision() < current_runtime_revision)
    return fail("The server runs an older version. Restart it with version " + newest.version()
                + " first.");
  return confirm_finished_upgrade(
    **access, "The upgrade is finished. The new features are enabled, and older versions "
              "can no longer use this data directory.\n");
}

int transfer_partition(const common_options& options, uint32_t partition, uint32_t node) {
  return change_pin(options, [=](auto& pins) { return pins.transfer(partition, node); });
}

int unpin_partition(const common_options& options, uint32_t partition) {
  return change_pin(options, [=](auto& pins) { return pins.unpin(partition); });
}

} // namespace touchline::nodes
