#include "nodes/simulation/life/process_cluster.hpp"

#include "nodes/configuration/cluster_configuration.hpp"
#include "nodes/security/identity_key.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <csignal>
#include <fstream>
#include <limits>
#include <stdexcept>

namespace touchline::simulated {

namespace {

constexpr int64_t readiness_poll_us = 100'000;

/// For a wait that has its own limit.
constexpr int64_t unlimited_us = std::numeric_limits<int64_t>::max() / 4;

/// A configuration must not have a section twice.
void add_to_section(std::string& text, const std::string& section, const std::string& lines) {
  const auto opening = section + " {";
  for (auto at = text.find(opening); at != std::string::npos; at = text.find(opening, at + 1))
    if (at == 0 || std::isspace(static_cast<unsigned char>(text[at - 1])) != 0) {
      text.insert(at + opening.size(), '\n' + lines);
      return;
    }
  text.insert(0, opening + '\n' + lines + "}\n");
}

} // namespace

process_cluster::process_cluster(const world_options& options, cluster_plan plan)
  : folder_{options.folder},
    plan_{std::move(plan)},
    world_{options} {
  if (plan_.nodes == 0 || plan_.nodes > max_host)
    throw std::runtime_error{fmt::format("A simulated cluster has 1 to {} nodes.", max_host)};
  while (last_node_ < plan_.nodes)
    members_[++last_node_] = {plan_.program};
  write_configuration();
}

/// Paths are relative, so that a run does not depend on the name of its folder.
void process_cluster::write_configuration() const {
  std::string listed;
  for (const auto id : members())
    listed += fmt::format("    {{id = {}, host = \"{}\", port = {}, data-directory = \"{}\", "
                          "roles = [\"data\", \"front\"]}},\n",
                          id, host_address(id), plan_.port, nodes::node_name(id));
  auto text = plan_.settings;
  add_to_section(text, "front", fmt::format("  listen = \"127.0.1.{{id}}:{}\"\n", gateway_port));
  add_to_section(text, "cluster",
                 fmt::format("  name = \"{}\"\n  nodes = [\n{}  ]\n", plan_.name, listed));
  std::ofstream file{folder_ / cluster_file};
  file << text << '\n';
  if (!file.flush())
    throw std::runtime_error{"Cannot write " + (folder_ / cluster_file).string()};
}

// -- the world ------------------------------------------------------------------------------------

void process_cluster::dispatch_events() {
  while (world_.has_events())
    for (const auto& x : world_.take_events()) {
      const auto is_end = x.what == world_event::kind::ended;
      if ((is_end || x.what == world_event::kind::data) && x.id == request_.socket) {
        request_.bytes += x.bytes;
        request_.has_ended = is_end;
        request_.reply = read_http(request_.bytes, is_end);
      } else if (handler_ && (x.what != world_event::kind::exited || x.id != command_)) {
        handler_(x);
      }
    }
}

bool process_cluster::run_until(const std::function<bool()>& is_done, int64_t limit_us) {
  const auto out = world_.run_until(
    [&] {
      dispatch_events();
      return is_done();
    },
    limit_us);
  for (auto& [id, x] : members_)
    collect_log(x);
  return out;
}

void process_cluster::run_for(int64_t us) {
  run_until([] { return false; }, us);
}

void process_cluster::skip(int64_t us) {
  // Shared, because the handler may throw while the world still has the callback.
  const auto is_over = std::make_shared<bool>(false);
  world_.skip(us, [is_over] { *is_over = true; });
  run_until([&] { return *is_over; }, unlimited_us);
}

// -- nodes ----------------------------------------------------------------------------------------

const process_cluster::member& process_cluster::member_at(uint32_t node) const {
  const auto at = members_.find(node);
  if (at == members_.end())
    throw std::runtime_error{fmt::format("The cluster has no node {}.", node)};
  return at->second;
}

process_cluster::member& process_cluster::member_at(uint32_t node) {
  return const_cast<member&>(std::as_const(*this).member_at(node));
}

std::vector<uint32_t> process_cluster::members() const {
  std::vector<uint32_t> out;
  out.reserve(members_.size());
  for (const auto& [id, x] : members_)
    out.push_back(id);
  return out;
}

std::vector<uint32_t> process_cluster::running() const {
  auto out = members();
  std::erase_if(out, [this](uint32_t id) { return !is_running(id); });
  return out;
}

bool process_cluster::is_running(uint32_t node) const {
  return member_at(node).process != 0 && !exit_status(node);
}

std::optional<int> process_cluster::exit_status(uint32_t node) const {
  return world_.exit_status(member_at(node).process);
}

const std::filesystem::path& process_cluster::program(uint32_t node) const {
  return member_at(node).program;
}

std::filesystem::path process_cluster::data_directory(uint32_t node) const {
  return folder_ / nodes::node_name(node);
}

void process_cluster::start(uint32_t node, const std::filesystem::path& program) {
  if (is_running(node))
    throw std::runtime_error{fmt::format("Node {} is already running.", node)};
  auto& x = member_at(node);
  collect_log(x);
  if (!program.empty())
    x.program = program;
  std::vector<std::string> words{"node", "--config", cluster_file, "--id", std::to_string(node)};
  if (const auto others = running(); x.joins && !others.empty())
    words.insert(words.end(),
                 {"--join", fmt::format("{}:{}", host_address(others[0]), plan_.port)});
  x.process = world_.spawn({x.program, std::move(words), node, plan_.environment});
}

int process_cluster::stop(uint32_t node) {
  world_.signal(member_at(node).process, SIGTERM);
  run_until([&] { return !is_running(node); }, node_timeout_us);
  kill(node);
  return exit_status(node).value_or(0);
}

void process_cluster::kill(uint32_t node) {
  world_.signal(member_at(node).process, SIGKILL);
  dispatch_events();
}

uint32_t process_cluster::add_node(const std::filesystem::path& program) {
  const auto others = running();
  if (others.empty())
    throw std::runtime_error{"A node can join only while another one is running."};
  const auto node = ++last_node_;
  members_[node] = {.program = member_at(others[0]).program, .joins = true};
  write_configuration();
  start(node, program);
  return node;
}

void process_cluster::forget_node(uint32_t node) {
  kill(node);
  collect_log(member_at(node));
  members_.erase(node);
  std::filesystem::remove_all(data_directory(node));
  write_configuration();
}

uint32_t process_cluster::wait_for_service(int64_t limit_us) {
  const auto end_us = world_.now_us() + limit_us;
  for (const auto node : running())
    for (const auto* line : {"GET /readyz?scope=node HTTP/1.1", "GET /readyz HTTP/1.1"})
      for (;;) {
        const auto reply = request(node, {line}, end_us - world_.now_us());
        if (reply && reply->status() == 200)
          break;
        if (!is_running(node) || world_.now_us() >= end_us)
          return node;
        run_for(readiness_poll_us);
      }
  return 0;
}

void process_cluster::collect_log(member& x) {
  if (x.process == 0)
    return;
  const auto written = world_.take_output(x.process);
  x.log.append(written.output).append(written.errors);
  if (x.log.size() > max_log_bytes)
    x.log.erase(0, std::min(x.log.find('\n', x.log.size() - max_log_bytes), x.log.size()) + 1);
}

const std::string& process_cluster::log(uint32_t node) {
  auto& x = member_at(node);
  collect_log(x);
  return x.log;
}

// -- commands and requests ------------------------------------------------------------------------

command_result process_cluster::run(uint32_t node, std::vector<std::string> words,
                                    std::string input, const std::filesystem::path& program) {
  words.insert(words.end(), {"--config", cluster_file});
  command_ = world_.spawn({program.empty() ? member_at(node).program : program, std::move(words),
                           node, plan_.environment, std::move(input)});
  run_until([this] { return world_.exit_status(command_).has_value(); }, command_timeout_us);
  world_.signal(command_, SIGKILL);
  dispatch_events();
  auto written = world_.take_output(command_);
  return {world_.exit_status(command_).value_or(0), std::move(written.output),
          std::move(written.errors)};
}

std::optional<http_text> process_cluster::request(uint32_t node, http_text message,
                                                  int64_t limit_us) {
  message.headers.emplace("host", fmt::format("{}:{}", host_address(node), gateway_port));
  request_ = {world_.connect(host_address(node), gateway_port)};
  world_.send(request_.socket, write_http(message));
  run_until([this] { return request_.reply || request_.has_ended; }, limit_us);
  world_.close(request_.socket);
  return std::exchange(request_, {}).reply;
}

command_result process_cluster::restore(const std::filesystem::path& backup,
                                        std::vector<std::string> words,
                                        const std::filesystem::path& program) {
  const auto first = members().at(0);
  for (auto& [id, x] : members_) {
    kill(id);
    x.joins = false;
    std::error_code is_missing;
    for (const auto& file : std::filesystem::directory_iterator{data_directory(id), is_missing})
      if (id != first || file.path().filename() != nodes::identity_key_file)
        std::filesystem::remove_all(file.path());
  }
  words.insert(words.begin(), {"restore", backup.string(), "--node", std::to_string(first)});
  return run(first, std::move(words), {}, program);
}

} // namespace touchline::simulated
