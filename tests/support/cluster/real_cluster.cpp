#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/real_cluster.hpp"

#include "nodes/access/membership_report.hpp"
#include "nodes/configuration/host_port.hpp"
#include "tests/support/free_port.hpp"

#include <algorithm>
#include <random>
#include <sstream>
#include <thread>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>

namespace touchline::testing {

using nlohmann::json;

namespace {

int status_of(int status) {
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

} // namespace

real_cluster::real_cluster(cluster_shape shape) : shape_{std::move(shape)} {
  write_configuration();
}

real_cluster::~real_cluster() {
  for (auto& [node, pid] : processes_) {
    ::kill(pid, SIGKILL);
    ::waitpid(pid, nullptr, 0);
  }
}

std::string real_cluster::host(uint32_t node) const {
  return shape_.host_of ? shape_.host_of(node) : "127.0.0.1";
}

std::filesystem::path real_cluster::data_directory(uint32_t node) const {
  return folder_ / ("node-" + std::to_string(node));
}

std::string real_cluster::address(uint32_t node) const {
  return to_string(nodes::host_port{host(node), port(node)});
}

std::string real_cluster::addresses() const {
  std::string out;
  for (uint32_t i = 1; i <= shape_.nodes; ++i)
    out += (i == 1 ? "" : ",") + address(i);
  return out;
}

nodes::connection real_cluster::connection() const {
  nodes::connection out;
  for (uint32_t i = 1; i <= shape_.nodes; ++i)
    out.nodes.push_back({host(i), port(i)});
  out.tls = shape_.client;
  return out;
}

void real_cluster::resize(uint32_t nodes) {
  shape_.nodes = nodes;
  write_configuration();
}

void real_cluster::move(uint32_t node) {
  ports_.erase(node);
  write_configuration();
}

bool real_cluster::shows(const std::string& text) const {
  return ask({"nodes"}).out.find(text) != std::string::npos;
}

void real_cluster::write_configuration() {
  std::string nodes;
  for (uint32_t i = 1; i <= shape_.nodes; ++i) {
    if (!ports_.contains(i))
      ports_[i] = free_port();
    nodes += std::string{i == 1 ? "" : ",\n"} + "    {\n      id = " + std::to_string(i)
             + ",\n      host = \"" + host(i) + "\",\n      port = " + std::to_string(port(i))
             + (shape_.listens_on
                  ? ",\n      listen = \"127.0.0.1:" + std::to_string(shape_.listens_on(i)) + '"'
                  : std::string{})
             + ",\n      data-directory = \"" + data_directory(i).string() + "\"\n    }";
  }
  // A node that comes back is called again soon: tests bring back hundreds.
  write_file(config_file(), "cluster {\n  reconnect-max = 250ms\n  name = \"" + shape_.name
                              + "\"\n  replicas = " + std::to_string(shape_.replicas)
                              + "\n  nodes = [\n" + nodes + "\n  ]\n" + shape_.cluster_lines
                              + "}\ntouchline {\n  partitions = "
                              + std::to_string(shape_.partitions) + "\n  data-directory = \""
                              + folder_ / "embedded" + "\"\n" + shape_.node_lines + "}\n");
}

// -- processes ------------------------------------------------------------------------------------

void real_cluster::start(uint32_t node, std::vector<std::string> more,
                         const std::string& executable) {
  BOOST_TEST_REQUIRE(!is_running(node));
  std::vector<std::string> arguments{executable,    "node", "--config",
                                     config_file(), "--id", std::to_string(node)};
  arguments.insert(arguments.end(), more.begin(), more.end());
  std::vector<char*> argv;
  for (auto& x : arguments)
    argv.push_back(x.data());
  argv.push_back(nullptr);
  auto file = folder_ / ("node-" + std::to_string(node) + ".log");
  auto parent = ::getpid();
  auto pid = ::fork();
  if (pid == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != parent)
      ::_exit(127);
    auto log = ::open(file.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
    ::dup2(log, STDOUT_FILENO);
    ::dup2(log, STDERR_FILENO);
    if (shape_.in_child)
      shape_.in_child(node);
    ::execv(argv[0], argv.data());
    ::_exit(127);
  }
  BOOST_TEST_REQUIRE(pid > 0);
  processes_[node] = pid;
}

void real_cluster::start_all() {
  const auto is_new = processes_.empty() && !std::filesystem::exists(data_directory(1));
  for (uint32_t i = 1; i <= shape_.nodes; ++i)
    if (!is_running(i))
      start(i);
  require_caught_up(running(), "commit_index", is_new);
}

void real_cluster::send(uint32_t node, int signal) const {
  ::kill(processes_.at(node), signal);
}

void real_cluster::kill(uint32_t node) {
  send(node, SIGKILL);
  ::waitpid(processes_.at(node), nullptr, 0);
  processes_.erase(node);
}

int real_cluster::stop(uint32_t node) {
  send(node, SIGTERM);
  auto status = ended(node);
  if (!status) {
    BOOST_TEST_MESSAGE(last_words(*this, shape_.nodes));
    BOOST_FAIL("node " << node << " does not end");
  }
  return *status;
}

std::optional<int> real_cluster::ended(uint32_t node) {
  int status = 0;
  auto pid = processes_.at(node);
  if (!eventually([&] { return ::waitpid(pid, &status, WNOHANG) == pid; }))
    return std::nullopt;
  processes_.erase(node);
  return status_of(status);
}

void real_cluster::limit_files(uint32_t node, uint64_t bytes) const {
  rlimit limit{bytes, bytes};
  BOOST_TEST_REQUIRE(::prlimit(processes_.at(node), RLIMIT_FSIZE, &limit, nullptr) == 0);
}

void real_cluster::wipe(uint32_t node) const {
  BOOST_TEST_REQUIRE(!is_running(node));
  std::filesystem::remove_all(data_directory(node));
}

std::string real_cluster::log(uint32_t node) const {
  return read_file(folder_ / ("node-" + std::to_string(node) + ".log"));
}

bool real_cluster::has_said(uint32_t node, const std::string& text) const {
  return log(node).find(text) != std::string::npos;
}

std::vector<uint32_t> real_cluster::running() const {
  std::vector<uint32_t> out;
  for (auto& [node, pid] : processes_)
    out.push_back(node);
  return out;
}

// -- commands -------------------------------------------------------------------------------------

std::vector<std::string> real_cluster::connected_to(const std::string& where,
                                                    std::vector<std::string> arguments) const {
  arguments.insert(arguments.end(), {"--connect", where});
  const auto& tls = shape_.client;
  if (!tls.empty())
    arguments.insert(arguments.end(), {"--tls-ca", tls.ca, "--tls-certificate", tls.certificate,
                                       "--tls-key", tls.key});
  return arguments;
}

std::vector<std::string> real_cluster::connected(std::vector<std::string> arguments) const {
  return connected_to(addresses(), std::move(arguments));
}

finished real_cluster::ask(std::vector<std::string> arguments) const {
  return run(work_folder{}, connected(std::move(arguments)));
}

finished real_cluster::ask_at(uint32_t node, std::vector<std::string> arguments) const {
  return run(work_folder{}, connected_to(address(node), std::move(arguments)));
}

json real_cluster::ask_json(std::vector<std::string> arguments) const {
  arguments.insert(arguments.end(), {"--format", "json"});
  auto x = ask(std::move(arguments));
  return x.status == 0 ? json::parse(x.out, nullptr, false) : json{};
}

real_cluster::sight real_cluster::look() const {
  nodes::common_options options;
  options.connect = connection();
  // Not by the ways that a test has put between the nodes.
  for (uint32_t i = 1; shape_.listens_on && i <= shape_.nodes; ++i)
    options.connect->nodes[i - 1] = {"127.0.0.1", shape_.listens_on(i)};
  auto access = nodes::connect_for_command(options);
  if (!access)
    return {};
  const auto found = nodes::read_statuses(**access);
  const auto map = nodes::read_map(**access);
  sight out{nodes::nodes_json(found, map.value_or(cluster::ClusterMap{})),
            nodes::partitions_json(nodes::replicas_of(found))};
  out.is_led_as_placed
    = map && std::ranges::equal(out.partitions, map->placement(), [](auto& x, auto& placed) {
        return x["leader"] == placed.node(0);
      });
  // The map changes at once when a node joins, drains or is removed. The replicas follow later.
  out.has_placed_voters
    = map && std::ranges::equal(out.partitions, map->placement(), [](json& x, auto& placed) {
        if (!x["leader"].is_number())
          return false;
        const std::vector<uint32_t> voters = x["replicas"][x["leader"].dump()]["voters"];
        return std::is_permutation(voters.begin(), voters.end(), placed.node().begin(),
                                   placed.node().end());
      });
  return out;
}

namespace {

/// By partition.
using commit_indexes = std::map<uint32_t, uint64_t>;

bool has_caught_up(const json& replica, const char* index, uint64_t commit) {
  return !replica.contains("failure") && replica["installing"] == false
         && replica[index].get<uint64_t>() >= commit;
}

/// Of one partition, as `partitions` tells it. `commits` has what was committed at the first look:
/// under load nobody has everything at any moment, but everybody has that a moment later.
bool is_whole(const json& partition, const std::vector<uint32_t>& nodes, size_t replicas,
              const char* index, commit_indexes& commits) {
  if (!partition["leader"].is_number())
    return false;
  const auto& all = partition["replicas"];
  const auto& leader = all[std::to_string(partition["leader"].get<uint32_t>())];
  auto voters = leader["voters"].get<std::vector<uint32_t>>();
  auto commit
    = commits
        .try_emplace(partition["partition"].get<uint32_t>(), leader["commit_index"].get<uint64_t>())
        .first->second;
  return voters.size() == replicas && leader["standbys"].empty()
         && std::ranges::all_of(voters, [&](uint32_t voter) {
              auto key = std::to_string(voter);
              // One that does not run is a voter still, but need not answer.
              return std::ranges::find(nodes, voter) == nodes.end()
                     || (all.contains(key) && has_caught_up(all[key], index, commit));
            });
}

/// These nodes, as `nodes` tells it, have joined, are well and are connected to one another.
bool are_together(const json& found, const std::vector<uint32_t>& wanted) {
  const auto has = [](const json& list, uint32_t node) {
    return std::ranges::find(list, json(node)) != list.end();
  };
  return found.is_object() && std::ranges::all_of(wanted, [&](uint32_t node) {
           const auto& all = found["nodes"];
           const auto at = std::ranges::find_if(all, [&](auto& x) { return x["node"] == node; });
           // One that has not joined yet has no replicas: the others do not wait for it to serve.
           return at != all.end() && !at->contains("unhealthy") && has(found["known"], node)
                  && std::ranges::all_of(wanted, [&](uint32_t other) {
                       return other == node || has((*at)["connected"], other);
                     });
         });
}

} // namespace

void real_cluster::require_caught_up(const std::vector<uint32_t>& nodes, const char* index,
                                     bool is_placed) const {
  commit_indexes commits;
  const auto is_healthy = [&] {
    const auto now = look();
    if (!are_together(now.nodes, nodes) || now.partitions.size() != shape_.partitions)
      return false;
    if (!now.has_placed_voters || (is_placed && !now.is_led_as_placed))
      return false;
    const auto replicas = std::min<size_t>(shape_.replicas, now.nodes["known"].size());
    return std::ranges::all_of(
      now.partitions, [&](auto& x) { return is_whole(x, nodes, replicas, index, commits); });
  };
  if (eventually(is_healthy, shape_.recovery_timeout))
    return;
  // Only the JSON shows which replicas are voters, and which are installing a snapshot.
  BOOST_TEST_MESSAGE(ask({"nodes"}).out << ask({"partitions"}).out << partitions_now() << '\n'
                                        << last_words(*this, shape_.nodes));
  BOOST_FAIL("the cluster does not become healthy");
}

void real_cluster::require_healthy(const std::vector<uint32_t>& nodes) const {
  require_caught_up(nodes.empty() ? running() : nodes, "commit_index");
}

void real_cluster::require_applied() const {
  require_caught_up(running(), "applied_index");
}

uint32_t real_cluster::leader(uint32_t partition) const {
  for (auto& x : partitions_now())
    if (x["partition"] == partition && x["leader"].is_number())
      return x["leader"].get<uint32_t>();
  return 0;
}

bool real_cluster::is_led_without(uint32_t node) const {
  const auto partitions = partitions_now();
  return partitions.size() == shape_.partitions && std::ranges::all_of(partitions, [&](auto& x) {
           return x["leader"].is_number() && x["leader"] != node;
         });
}

std::vector<json> real_cluster::history(const std::string& address) const {
  auto x = ask({"history", address});
  BOOST_TEST_REQUIRE(x.status == 0, x.err);
  std::vector<json> out;
  std::istringstream lines{x.out};
  for (std::string line; std::getline(lines, line);)
    out.push_back(json::parse(line));
  return out;
}

int kill_at_random(real_cluster& cluster, uint32_t seed, const std::function<bool()>& goes_on) {
  std::mt19937 draws{seed};
  constexpr std::chrono::seconds interval{2};
  constexpr std::chrono::milliseconds down{300};
  int kills = 0;
  for (auto next = std::chrono::steady_clock::now() + interval; goes_on(); next += interval) {
    auto node = static_cast<uint32_t>(draws() % cluster.nodes() + 1);
    cluster.kill(node);
    ++kills;
    std::this_thread::sleep_for(down);
    cluster.start(node);
    while (goes_on() && std::chrono::steady_clock::now() < next)
      std::this_thread::sleep_for(std::chrono::milliseconds{50});
  }
  return kills;
}

std::string last_words(const real_cluster& cluster, uint32_t nodes) {
  constexpr size_t most = 4'000;
  std::string out;
  for (uint32_t i = 1; i <= nodes; ++i) {
    auto text = cluster.log(i);
    out += "---- node " + std::to_string(i) + '\n'
           + (text.size() > most ? text.substr(text.size() - most) : text);
  }
  return out;
}

} // namespace touchline::testing
