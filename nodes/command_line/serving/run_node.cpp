#include "nodes/command_line/serving/run_node.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/access/beside_access.hpp"
#include "nodes/cluster/cluster_node.hpp"
#include "nodes/command_line/commands.hpp"
#include "nodes/command_line/serving/end_signals.hpp"
#include "nodes/command_line/serving/key_wait.hpp"
#include "nodes/command_line/serving/node_tasks.hpp"
#include "nodes/command_line/serving/service_notice.hpp"
#include "nodes/configuration/host_port.hpp"
#include "nodes/configuration/log_settings.hpp"
#include "nodes/erasure/closed_directory.hpp"
#include "nodes/erasure/stored_erasures.hpp"
#include "nodes/security/certificate_check.hpp"
#include "nodes/telemetry/log_exporter.hpp"
#include "nodes/telemetry/process_limits.hpp"
#include "storage/data_directory.hpp"

#include <spdlog/spdlog.h>

#include <csignal>
#include <memory>
#include <optional>
#include <variant>

namespace touchline::nodes {

namespace {

/// Why the process cannot run a node as the system lets it; what it has less of is logged.
std::string check_limits() {
  auto limits = raise_process_limits();
  for (auto& warning : warnings_of(limits))
    spdlog::warn("{}", warning);
  return refusal_of(limits);
}

/// After SIGHUP. Connections between nodes read their certificates whenever one is made.
void read_anew(const cluster_configuration& cluster, uint32_t id,
               const std::shared_ptr<companion>& beside) {
  if (auto wrong = reopen_log(); !wrong.empty())
    spdlog::error("{}", wrong);
  if (const auto& tls = cluster.tls)
    for (auto& found : check_certificate({tls->ca, tls->certificate_of(id), tls->key_of(id)},
                                         node_name(id), cluster.name))
      spdlog::warn("{}", found.text);
  if (beside)
    beside->reload();
  spdlog::info("reopened the log file and reloaded the certificates");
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

/// A service is ready when its front serves, or after this time: without a majority of its cluster
/// a front never does, and the other nodes may be started only when this one is ready.
constexpr int64_t front_patience_ms = 5'000;

/// A node writes before it can start: what its journal holds, and that it has started. While the
/// disk is full it tries again, until a signal comes; the result is null then.
tl::expected<std::unique_ptr<cluster_node>, refusal> start_when_there_is_room(
  const cluster_node_setup& setup, const end_signals& signals, service_notice& manager) {
  constexpr int retry_ms = 1'000;
  for (auto is_first = true;; is_first = false) {
    auto node = cluster_node::start(setup);
    if (node || node.error().code != DISK_FULL)
      return node;
    if (is_first)
      spdlog::error("waiting until the disk has free space: {}", node.error().text);
    manager.look(true, true);
    if (signals.wait(retry_ms))
      return nullptr;
  }
}

enum class restart : uint8_t { with_same_data, with_empty_directory };

/// Runs a node until a signal or a failure ends it, and returns the exit status, or how it is to be
/// started again.
std::variant<int, restart> run_once(const cluster_node_setup& setup,
                                    const cluster_node_options& options, const end_signals& signals,
                                    std::weak_ptr<companion>& served, service_notice& manager,
                                    const log_exporter& logs) {
  auto node = start_when_there_is_room(setup, signals, manager);
  if (!node) {
    fail(node.error().text);
    return node.error().code == CONFLICT ? exit_refused : 1;
  }
  if (!*node)
    return 0;
  std::shared_ptr<companion> beside = options.beside ? options.beside(**node) : nullptr;
  served = beside;
  std::optional<node_tasks> tasks{std::in_place, **node, options.config, options.id,
                                  options.backups};
  constexpr int step_ms = 200;
  const auto patient_until_ms = actors::system_clock().steady_ms() + front_patience_ms;
  while (!signals.wait(step_ms)) {
    logs.show_metrics((*node)->system());
    if (auto why = (*node)->failure()) {
      fail(why->text);
      return why->code == CONFLICT ? exit_refused : 1;
    }
    if ((*node)->wants_renewal())
      return restart::with_empty_directory;
    if ((*node)->wants_restart())
      return restart::with_same_data;
    manager.look(!beside || beside->serves()
                   || actors::system_clock().steady_ms() > patient_until_ms,
                 !(*node)->is_stalled());
  }
  manager.stopping();
  tasks.reset();
  if (beside)
    beside->drain();
  spdlog::info("transferring leadership and shutting down");
  if (!(*node)->drain(options.config.cluster->drain_timeout_ms / 2))
    spdlog::warn("shutting down although no other node took over some of its partitions");
  return 0;
}

} // namespace

int run_node(const cluster_node_options& options) {
  service_notice manager;
  std::weak_ptr<companion> served;
  const end_signals signals{[&] { read_anew(*options.config.cluster, options.id, served.lock()); }};
  // A peer that has gone is no reason to end, nor is a file that may not grow: writing fails.
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN);
  const log_exporter logs{options.config.tracing, node_name(options.id)};
  if (auto wrong = check_limits(); !wrong.empty()) {
    fail(wrong);
    return exit_refused;
  }
  cluster_node_setup setup{options.config, options.id, std::nullopt};
  setup.certificates = options.certificates;
  setup.config_file = options.config_file;
  setup.open_whole_store = std::bind_front(connect_to_store, std::cref(options));
  setup.erase_in_copy = [](const storage::lmdb_options& copy, const storage::store& cluster) {
    return read_erasures(cluster).and_then(
      [&copy](const auto& erasures) { return erase_in_closed_directory(copy, erasures); });
  };
  if (options.join) {
    auto seed = parse_host_port(*options.join);
    if (!seed) {
      fail(seed.error());
      return exit_refused;
    }
    setup.join = cluster::node_address{0, seed->host, seed->port};
  }
  if (!wait_for_key_commands(setup.config.encryption, signals, &manager))
    return 0;
  for (;;) {
    const auto end = run_once(setup, options, signals, served, manager, logs);
    if (const auto* status = std::get_if<int>(&end))
      return *status;
    setup.config.accept_loss = false;
    if (std::get<restart>(end) == restart::with_same_data)
      continue;
    const auto& directory = options.config.cluster->find(options.id)->data_directory;
    if (auto done = storage::set_aside(directory); !done) {
      fail(done.error().text);
      return 1;
    }
  }
}

} // namespace touchline::nodes
