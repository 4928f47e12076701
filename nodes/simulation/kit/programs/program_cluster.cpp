#include "nodes/configuration/cluster_configuration.hpp"
#include "nodes/records/temporary_folder.hpp"
#include "nodes/simulation/life/process_cluster.hpp"
#include "touchline/cluster_testing.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <set>
#include <stdexcept>

namespace touchline::testing {

namespace {

using namespace std::chrono_literals;
using simulated::http_text;
using simulated::world_event;

constexpr size_t max_kept_emails = 1'000;

/// Idle nodes cost processor time, so a longer time is skipped.
constexpr auto max_unskipped_time = 1min;

constexpr auto command_retry_delay = 1s;

const std::filesystem::path& path_of(const nodes::temporary_folder& folder) {
  if (folder.path().empty())
    throw std::runtime_error{"Cannot create a temporary folder. Check the variable TMPDIR."};
  return folder.path();
}

int64_t microseconds_of(std::chrono::microseconds time) {
  if (time < 0us)
    throw std::runtime_error{"A simulated time cannot be negative."};
  return time.count();
}

std::string output_of(const std::vector<std::string>& words, simulated::command_result done) {
  if (done.status != 0)
    throw std::runtime_error{fmt::format("The command \"{}\" exited with status {}: {}{}",
                                         fmt::join(words, " "), done.status, done.output,
                                         done.errors)};
  return std::move(done.output);
}

size_t configured_replicas(const std::filesystem::path& folder) {
  const auto path = folder / simulated::cluster_file;
  auto file = nodes::settings_file::read_without_environment(path);
  if (!file)
    throw std::runtime_error{nodes::problem_in(path, file.error())};
  return nodes::read_cluster(*file, folder, false).replicas;
}

/// Whether the leader of a partition from `partitions --format json` has so many voters.
bool has_voters(const nlohmann::json& partition, size_t count, uint32_t removed) {
  const auto& leader = partition.at("leader");
  if (leader.is_null())
    return false;
  const auto voters = partition.at("replicas").at(leader.dump()).at("voters");
  return voters.size() >= count && std::ranges::count(voters, nlohmann::json(removed)) == 0;
}

} // namespace

struct program_cluster::implementation {
  using service = std::function<http_response(const http_request&)>;

  /// A connection from a node to a fake.
  struct call {
    std::string address;
    std::string bytes = {};
  };

  implementation(const cluster_options& given, uint64_t seed)
    : options{given},
      nodes{{.seed = seed,
             .start_ms = given.start_ms,
             .folder = path_of(folder),
             .has_quick_passwords = true},
            {.program = given.earlier_program.empty() ? given.program : given.earlier_program,
             .nodes = given.nodes,
             .settings = given.settings,
             .name = given.name}} {
    nodes.on_event([this](const world_event& x) { take(x); });
  }

  void take(const world_event& x) {
    if (x.what == world_event::kind::email) {
      if (emails.size() == max_kept_emails)
        emails.erase(emails.begin());
      emails.push_back(x.bytes);
    } else if (x.what == world_event::kind::accepted) {
      calls[x.id] = {x.bytes};
    } else if (x.what == world_event::kind::data && calls.contains(x.id)) {
      answer(x.id, x.bytes);
    } else if (x.what == world_event::kind::ended && calls.erase(x.id) > 0) {
      nodes.hosts().close(x.id);
    }
  }

  void answer(uint32_t socket, const std::string& more) {
    auto& [address, bytes] = calls.at(socket);
    const auto asked = simulated::read_http(bytes += more, false);
    if (!asked)
      return;
    const auto reply
      = services.at(address)({asked->word(0), asked->word(1), asked->headers, asked->body});
    if (reply.status != 0)
      nodes.hosts().send(socket, write_http(http_text{fmt::format("HTTP/1.1 {} ", reply.status),
                                                      reply.headers, reply.body}));
    nodes.hosts().close(socket);
    calls.erase(socket);
  }

  int64_t timeout_us() const { return microseconds_of(options.service_timeout); }

  uint32_t command_host() const {
    const auto running = nodes.running();
    return running.empty() ? nodes.members().at(0) : running[0];
  }

  /// For a command that is refused until the nodes have heard of the previous change.
  void run_with_retries(const std::vector<std::string>& words) {
    const auto end_us = nodes.hosts().now_us() + timeout_us();
    auto done = nodes.run(command_host(), words);
    while (done.status != 0 && nodes.hosts().now_us() < end_us) {
      nodes.run_for(microseconds_of(command_retry_delay));
      done = nodes.run(command_host(), words);
    }
    output_of(words, std::move(done));
  }

  /// Until then, the loss of another node could stop a partition.
  void wait_for_new_replicas(uint32_t removed) {
    const auto count = std::min(replicas, nodes.members().size());
    const std::vector<std::string> words{"partitions", "--format", "json"};
    for (const auto end_us = nodes.hosts().now_us() + timeout_us();;) {
      const auto listed = output_of(words, nodes.run(command_host(), words));
      if (std::ranges::all_of(nlohmann::json::parse(listed),
                              [&](const auto& x) { return has_voters(x, count, removed); }))
        return;
      if (nodes.hosts().now_us() > end_us)
        throw std::runtime_error{
          fmt::format("The replicas of node {} were not replaced within {} seconds: {}", removed,
                      options.service_timeout.count(), listed)};
      nodes.run_for(microseconds_of(command_retry_delay));
    }
  }

  void start(uint32_t node, const std::filesystem::path& program = {}) {
    nodes.start(node, program);
    started.insert(node);
  }

  const std::filesystem::path& earlier_program() const {
    if (options.earlier_program.empty())
      throw std::runtime_error{
        "Going back to an earlier release needs the option earlier_program."};
    return options.earlier_program;
  }

  void restore(const std::filesystem::path& program) {
    if (latest_backup.empty())
      throw std::runtime_error{"There is no backup to restore. Call back_up first."};
    check_exits();
    started.clear();
    ++restores;
    output_of({"restore", latest_backup}, nodes.restore(latest_backup, {}, program));
    for (const auto node : nodes.members())
      start(node, program);
  }

  void check_exits() const {
    for (const auto node : started)
      if (const auto status = nodes.exit_status(node))
        throw std::runtime_error{
          fmt::format("Node {} exited unexpectedly, with status {}.", node, *status)};
  }

  void kill(uint32_t node) {
    check_exits();
    nodes.kill(node);
    started.erase(node);
  }

  cluster_options options;
  touchline::nodes::temporary_folder folder{"touchline-cluster"};
  simulated::process_cluster nodes;
  /// Read at once, because the default depends on the nodes that create the cluster.
  size_t replicas = configured_replicas(folder.path());
  /// The nodes that should be running.
  std::set<uint32_t> started;
  /// By "host:port".
  std::map<std::string, service> services;
  /// By socket.
  std::map<uint32_t, call> calls;
  std::vector<std::string> emails;
  /// Empty before the first backup.
  std::string latest_backup;
  /// A restored cluster needs a new backup folder.
  uint32_t restores = 0;
};

bool program_cluster::is_supported() noexcept {
#ifdef TOUCHLINE_SANITIZED
  return false;
#else
  return true;
#endif
}

program_cluster::program_cluster(const cluster_options& options, uint64_t seed)
  : implementation_{std::make_unique<implementation>(options, seed)} {
  auto& x = *implementation_;
  // The generated configuration stays.
  using enum std::filesystem::copy_options;
  if (!options.files.empty())
    std::filesystem::copy(options.files, x.folder.path(), recursive | skip_existing);
  for (const auto node : x.nodes.members())
    x.start(node);
  try {
    wait_for_service();
  } catch (const std::runtime_error& failure) {
    // The caller gets no cluster to ask for the log, which names a mistake in the settings.
    throw std::runtime_error{fmt::format("{} Node 1 logged:\n{}", failure.what(), log(1))};
  }
}

program_cluster::program_cluster(program_cluster&&) noexcept = default;
program_cluster& program_cluster::operator=(program_cluster&&) noexcept = default;
program_cluster::~program_cluster() = default;

// -- using the cluster ----------------------------------------------------------------------------

http_response program_cluster::request(uint32_t node, const http_request& message) {
  http_text sent{fmt::format("{} {} HTTP/1.1", message.method, message.target), message.headers,
                 message.body};
  if (!sent.body.empty())
    sent.headers.emplace("content-type", "application/json");
  auto reply = implementation_->nodes.request(node, std::move(sent));
  if (!reply)
    return {};
  return {reply->status(), std::move(reply->body), std::move(reply->headers)};
}

std::string program_cluster::run(const std::vector<std::string>& words, const std::string& input) {
  auto& x = *implementation_;
  return output_of(words, x.nodes.run(x.command_host(), words, input));
}

void program_cluster::fake(const std::string& host, uint16_t port,
                           std::function<http_response(const http_request&)> service) {
  implementation_->services[fmt::format("{}:{}", host, port)] = std::move(service);
  implementation_->nodes.hosts().serve(host, port);
}

const std::vector<std::string>& program_cluster::emails() const {
  return implementation_->emails;
}

void program_cluster::run_for(std::chrono::microseconds time) {
  if (time > max_unskipped_time)
    implementation_->nodes.skip(time.count());
  else
    implementation_->nodes.run_for(microseconds_of(time));
}

int64_t program_cluster::now_ms() const {
  return implementation_->nodes.hosts().now_ms();
}

void program_cluster::wait_for_service() {
  auto& x = *implementation_;
  x.check_exits();
  const auto late = x.nodes.wait_for_service(x.timeout_us());
  x.check_exits();
  if (late != 0)
    throw std::runtime_error{fmt::format("Node {} was not ready within {} seconds.", late,
                                         x.options.service_timeout.count())};
}

// -- nodes and links ------------------------------------------------------------------------------

std::vector<uint32_t> program_cluster::running() const {
  return implementation_->nodes.running();
}

void program_cluster::stop(uint32_t node) {
  auto& x = *implementation_;
  x.check_exits();
  if (x.started.erase(node) == 0)
    throw std::runtime_error{fmt::format("Node {} is not running.", node)};
  if (const auto status = x.nodes.stop(node); status != 0)
    throw std::runtime_error{
      fmt::format("Node {} did not stop cleanly: its exit status is {}.", node, status)};
}

void program_cluster::kill(uint32_t node, std::chrono::microseconds delay) {
  auto& x = *implementation_;
  if (delay == 0us)
    x.kill(node);
  else
    x.nodes.hosts().after(microseconds_of(delay), [&x, node] { x.kill(node); });
}

void program_cluster::start(uint32_t node) {
  implementation_->start(node);
}

void program_cluster::outage(std::chrono::microseconds time) {
  const auto time_us = microseconds_of(time);
  const auto victims = running();
  for (const auto node : victims)
    kill(node);
  implementation_->nodes.run_for(time_us);
  for (const auto node : victims)
    start(node);
}

void program_cluster::set_link(uint32_t node, uint32_t other, const link_options& state) {
  const simulated::link_state way{state.is_broken, microseconds_of(state.delay),
                                  state.bits_per_second};
  implementation_->nodes.hosts().set_link(node, other, way);
  implementation_->nodes.hosts().set_link(other, node, way);
}

uint32_t program_cluster::add_node() {
  const auto node = implementation_->nodes.add_node();
  implementation_->started.insert(node);
  return node;
}

void program_cluster::remove_node(uint32_t node) {
  auto& x = *implementation_;
  x.check_exits();
  const auto id = std::to_string(node);
  if (x.started.erase(node) > 0)
    x.run_with_retries({"nodes", "drain", id});
  x.run_with_retries({"nodes", "remove", id});
  if (!x.nodes.run_until([&] { return !x.nodes.is_running(node); }, x.timeout_us()))
    throw std::runtime_error{fmt::format("Node {} was removed, but did not exit within {} seconds.",
                                         node, x.options.service_timeout.count())};
  x.nodes.forget_node(node);
  x.wait_for_new_replicas(node);
}

// -- upgrades and backups -------------------------------------------------------------------------

void program_cluster::upgrade(uint32_t node) {
  if (implementation_->started.contains(node))
    stop(node);
  implementation_->start(node, implementation_->options.program);
}

void program_cluster::roll_back(uint32_t node) {
  auto& x = *implementation_;
  const auto& program = x.earlier_program();
  if (x.started.contains(node))
    stop(node);
  x.start(node, program);
}

void program_cluster::finish_upgrade() {
  wait_for_service();
  run({"upgrade", "finish"});
}

void program_cluster::back_up() {
  auto folder = fmt::format("backups-{}", implementation_->restores);
  std::filesystem::create_directory(implementation_->folder.path() / folder);
  run({"backup", folder});
  implementation_->latest_backup = std::move(folder);
}

void program_cluster::restore() {
  implementation_->restore(implementation_->options.program);
}

void program_cluster::restore_earlier() {
  implementation_->restore(implementation_->earlier_program());
}

// -- diagnosis ------------------------------------------------------------------------------------

std::string program_cluster::log(uint32_t node) {
  return implementation_->nodes.log(node);
}

uint64_t program_cluster::trace_hash() const {
  return implementation_->nodes.hosts().trace_hash();
}

} // namespace touchline::testing
