#include "nodes/command_line/sandbox/sandbox_cluster.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/command_line/sandbox/confinement.hpp"
#include "touchline/signing.hpp"

#include <fmt/format.h>

#include <stdexcept>
#include <system_error>

namespace touchline::sandbox {

namespace {

/// Several election timeouts.
constexpr int64_t election_us = 2'000'000;

/// In virtual time, in which computing takes none.
constexpr int64_t start_timeout_us = 120'000'000;

simulated::world_options world_of(const sandbox_plan& plan) {
  return {
    .start_ms = actors::system_clock().now_ms(), .folder = plan.folder, .holds_real_data = true};
}

simulated::cluster_plan cluster_of(const sandbox_plan& plan) {
  auto variables = plan.settings.environment;
  variables["TMPDIR"] = plan.folder.string();
  return {.program = plan.program,
          .nodes = static_cast<uint32_t>(plan.nodes.size()),
          .settings = plan.settings.text,
          .environment = std::move(variables),
          .name = "sandbox",
          .port = plan.nodes.front().port};
}

} // namespace

std::vector<real_listener> listen_for_nodes(uint32_t count) {
  constexpr int max_attempts = 20;
  for (int attempt = 1;; ++attempt) {
    try {
      std::vector<real_listener> out;
      for (uint32_t node = 1; node <= count; ++node)
        out.push_back(listen_at(simulated::host_address(node), out.empty() ? 0 : out.front().port));
      return out;
    } catch (const std::system_error&) {
      if (attempt == max_attempts)
        throw;
    }
  }
}

std::string last_lines(const std::string& log, size_t count) {
  auto start = log.size();
  for (; count > 0 && start > 1; --count)
    start = log.rfind('\n', start - 2) + 1;
  return log.substr(start);
}

sandbox_cluster::sandbox_cluster(sandbox_plan plan)
  : is_confined_{confine_writes(plan.folder)},
    backups_{plan.settings.backups},
    nodes_{world_of(plan), cluster_of(plan)},
    ports_{nodes_.hosts()} {
  nodes_.on_event([this](const simulated::world_event& x) { take(x); });
  for (const auto& x : plan.settings.webhook_hosts)
    nodes_.hosts().serve(x.host, x.port);
  // Like a load balancer, the page's port avoids nodes that are down.
  const auto first_running = [this] {
    const auto running = nodes_.running();
    return running.empty() ? 0 : running.front();
  };
  ports_.add({.listener = std::move(plan.page),
              .host = first_running,
              .port = simulated::gateway_port,
              .adds_banner = true});
  for (const auto node : nodes_.members()) {
    const auto port = plan.nodes[node - 1].port;
    ports_.add({std::move(plan.nodes[node - 1]), [node] { return node; }, port, true});
  }
  if (backups_)
    list_backup_at(nodes_.hosts().now_ms() + backups_->every_ms);
}

void sandbox_cluster::take(const simulated::world_event& x) {
  using kind = simulated::world_event::kind;
  const auto now_ms = nodes_.hosts().now_ms();
  if (x.what == kind::email) {
    effects_.add_email(now_ms, x.bytes);
  } else if (x.what == kind::blocked) {
    effects_.add_attempt(now_ms, "connection", x.bytes);
  } else if (x.what == kind::accepted) {
    effects_.add_attempt(now_ms, "webhook", x.bytes);
    nodes_.hosts().close(x.id);
  } else {
    ports_.take(x);
  }
}

/// Like the real schedule, it makes up for missed backups with one.
void sandbox_cluster::list_backup_at(int64_t due_ms) {
  constexpr int64_t us_per_ms = 1'000;
  nodes_.hosts().after((due_ms - nodes_.hosts().now_ms()) * us_per_ms, [this] {
    const auto now_ms = nodes_.hosts().now_ms();
    if (!backups_)
      return;
    effects_.add_attempt(now_ms, "backup", backups_->folder);
    list_backup_at(now_ms + backups_->every_ms);
  });
}

void sandbox_cluster::wait_for_service() {
  const auto node = nodes_.wait_for_service(start_timeout_us);
  if (node == 0)
    return;
  constexpr size_t shown_lines = 5;
  const auto status = nodes_.exit_status(node);
  auto log = last_lines(nodes_.log(node), shown_lines);
  log.erase(log.find_last_not_of('\n') + 1);
  throw std::runtime_error{fmt::format(
    "Node {} {}. Its log ends with:\n{}", node,
    status ? fmt::format("has exited with status {}", *status) : "has not become ready", log)};
}

void sandbox_cluster::open() {
  // Empty nodes that start first would create a cluster of their own.
  nodes_.start(1);
  wait_for_service();
  for (const auto node : nodes_.members())
    if (node != 1)
      nodes_.start(node);
  wait_for_service();
}

sign_in sandbox_cluster::create_operator() {
  constexpr size_t password_bytes = 10;
  sign_in out{"sandbox", random_hex(password_bytes)};
  const auto create = [&] { return run({"account", "create", out.account, "--role", "operator"}); };
  auto result = create();
  // The backup may have an account of that name.
  if (result.status != 0) {
    out.account += '-' + random_hex(2);
    result = create();
  }
  if (result.status == 0)
    result = run({"account", "activate", result.output.substr(0, result.output.find('\n'))},
                 out.password + '\n');
  if (result.status != 0)
    throw std::runtime_error{"Cannot create an operator in the sandbox. " + result.errors};
  return out;
}

void sandbox_cluster::start(uint32_t node, const std::filesystem::path& program) {
  nodes_.start(node, program);
  if (has_majority())
    wait_for_service();
  else
    nodes_.run_for(election_us);
}

void sandbox_cluster::kill(uint32_t node) {
  if (!nodes_.is_running(node))
    throw std::runtime_error{fmt::format("Node {} is not running.", node)};
  nodes_.kill(node);
  nodes_.run_for(election_us);
}

bool sandbox_cluster::has_majority() const {
  return 2 * nodes_.running().size() > nodes_.members().size();
}

simulated::command_result sandbox_cluster::run(std::vector<std::string> words, std::string input) {
  const auto running = nodes_.running();
  if (running.empty())
    throw std::runtime_error{"No node is running. Start one with `sandbox start NODE`."};
  return nodes_.run(running.front(), std::move(words), std::move(input));
}

} // namespace touchline::sandbox
