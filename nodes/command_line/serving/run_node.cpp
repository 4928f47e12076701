#include "nodes/command_line/serving/run_node.hpp"

#include "nodes/access/beside_access.hpp"
#include "nodes/cluster/cluster_node.hpp"
#include "nodes/command_line/serving/key_wait.hpp"
#include "nodes/command_line/serving/node_tasks.hpp"
#include "nodes/command_line/serving/process_host.hpp"
#include "nodes/configuration/host_port.hpp"
#include "nodes/erasure/closed_directory.hpp"
#include "nodes/erasure/stored_erasures.hpp"
#include "nodes/telemetry/log_exporter.hpp"
#include "nodes/telemetry/process_limits.hpp"
#include "storage/data_directory.hpp"

#include <spdlog/spdlog.h>

#include <memory>
#include <optional>

namespace touchline::nodes {

namespace {

/// Why the process cannot run a node as the system lets it; what it has less of is logged.
std::string check_limits() {
  auto limits = raise_process_limits();
  for (auto& warning : warnings_of(limits))
    spdlog::warn("{}", warning);
  return refusal_of(limits);
}

/// What the whole cluster has stored, through a connection that lives as long as it is read.
whole_store_opener::result_type connect_to_store(const cluster_node_options& options,
                                                 cluster_node& node, std::function<bool()> stop) {
  auto opened = connect_beside(node, options.config, options.id, "reader", std::move(stop));
  if (!opened)
    return tl::unexpected{opened.error()};
  const std::shared_ptr<league_access> access{std::move(*opened)};
  return std::shared_ptr<const storage::store>{access, &access->store()};
}

/// A node writes before it can start: what its journal holds, and that it has started. While the
/// disk is full it tries again, until it is stopped; the result is null then.
tl::expected<std::unique_ptr<cluster_node>, refusal> start_when_there_is_room(
  const cluster_node_setup& setup, server_host& host) {
  constexpr int retry_ms = 1'000;
  for (auto is_first = true;; is_first = false) {
    auto node = cluster_node::start(setup);
    if (node || node.error().code != DISK_FULL)
      return node;
    if (is_first)
      spdlog::error("waiting until the disk has free space: {}", node.error().text);
    host.on_delay(node.error());
    if (host.wait_for_stop(retry_ms))
      return nullptr;
  }
}

/// Runs a node until it is stopped, fails or has to be started again.
server_end run_once(const cluster_node_setup& setup, const cluster_node_options& options,
                    server_host& host, const log_exporter& logs) {
  auto node = start_when_there_is_room(setup, host);
  if (!node) {
    host.on_failure(node.error());
    return server_end::failure;
  }
  if (!*node)
    return server_end::stop;
  const auto beside = options.beside ? options.beside(**node) : nullptr;
  std::optional<node_tasks> tasks{std::in_place, **node, options.config, options.id,
                                  options.backups};
  const auto end = host.watch({**node, beside.get(), options.config, options.id}, logs);
  if (end != server_end::stop)
    return end;
  tasks.reset();
  if (beside)
    beside->drain();
  spdlog::info("transferring leadership and shutting down");
  if (!(*node)->drain(options.config.cluster->drain_timeout_ms / 2))
    spdlog::warn("shutting down although no other node took over some of its partitions");
  return end;
}

} // namespace

void serve_node(const cluster_node_options& options, server_host& host) {
  const log_exporter logs{options.config.tracing, node_name(options.id)};
  if (auto wrong = check_limits(); !wrong.empty())
    return host.on_failure({CONFLICT, wrong});
  cluster_node_setup setup{options.config, options.id, std::nullopt};
  setup.certificates = options.certificates;
  setup.config_file = options.config_file;
  setup.is_demo = options.is_demo;
  setup.open_whole_store = std::bind_front(connect_to_store, std::cref(options));
  setup.erase_in_copy = [](const storage::lmdb_options& copy, const storage::store& cluster) {
    return read_erasures(cluster).and_then(
      [&copy](const auto& erasures) { return erase_in_closed_directory(copy, erasures); });
  };
  if (options.join) {
    auto seed = parse_host_port(*options.join);
    if (!seed)
      return host.on_failure({CONFLICT, seed.error()});
    setup.join = cluster::node_address{0, seed->host, seed->port};
  }
  if (!wait_for_key_commands(setup.config.encryption, host))
    return;
  for (;;) {
    const auto end = run_once(setup, options, host, logs);
    if (end == server_end::stop || end == server_end::failure)
      return;
    setup.config.accept_loss = false;
    if (end == server_end::restart)
      continue;
    const auto& directory = options.config.cluster->find(options.id)->data_directory;
    if (auto done = storage::set_aside(directory); !done)
      return host.on_failure({STORAGE_FAILED, done.error().text});
  }
}

int run_node(const cluster_node_options& options) {
  process_host host{options.config, options.id};
  serve_node(options, host);
  if (host.outcome() == OK)
    return 0;
  return host.outcome() == CONFLICT ? exit_refused : 1;
}

} // namespace touchline::nodes
