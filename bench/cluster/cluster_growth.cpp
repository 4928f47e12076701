// The work of each node when 3, 6 and 9 nodes get the same commands, and what the number of
// partitions costs. It counts processor time and messages, because nodes that share one machine
// cannot show a higher rate. A row is the mean of the nodes unless it says otherwise.
//
//   bench_cluster_growth [SECONDS [quick | results | feeds]]
//
// SECONDS is how long idle nodes are watched; the number of commands grows with it. "quick" starts
// only one cluster, of four nodes, to show that the program works. "results" sends all results of
// 1,000 leagues to 3 and 9 nodes with gateways. "feeds" also gives each league a subscription.
#include "bench/cluster/costs.hpp"
#include "bench/cluster/result_load.hpp"
#include "bench/scratch_folder.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <array>
#include <functional>
#include <span>
#include <thread>

using namespace touchline::bench;
using touchline::nodes::default_cluster_partitions;

namespace {

struct load_shape {
  const char* name = "";
  size_t clients = 0;
  /// For each of SECONDS.
  uint64_t commands = 0;
};

/// From commands that share no message and no sync, to a cluster that is saturated.
constexpr std::array loads{load_shape{"1 client", 1, 512}, load_shape{"64 clients", 64, 4'096},
                           load_shape{"4096 clients", 4'096, 16'384}};

constexpr std::chrono::milliseconds apply_time{1'200};
/// Records are archived ten seconds after their entity's last one.
constexpr std::chrono::seconds archive_time{20};
constexpr double us_per_percent = 10'000;
constexpr double bytes_per_mib = 1 << 20;

/// Each vector has an element for each node.
struct growth_figures {
  std::vector<touchline::cluster::NodeStatus> statuses;
  /// For each second.
  std::vector<costs> idle;
  /// By load: for each command, without the idle cost of the time that the load took.
  std::vector<std::pair<std::string, std::vector<costs>>> loaded;
};

std::vector<costs> measure_idle(trial_cluster& cluster, std::chrono::seconds duration) {
  const auto before = read_node_costs(cluster);
  const auto begin = steady::now();
  std::this_thread::sleep_for(duration);
  auto out = read_node_costs(cluster);
  const auto elapsed = seconds(steady::now() - begin);
  for (size_t i = 0; i < out.size(); ++i)
    out[i] = costs_per(elapsed, before[i], out[i]);
  return out;
}

/// `send` sends `count` commands.
std::vector<costs> measure_load(trial_cluster& cluster, uint64_t count,
                                const std::function<load_figures()>& send,
                                const std::vector<costs>& idle) {
  auto before = read_node_costs(cluster);
  const auto begin = steady::now();
  if (const auto figures = send(); figures.failed > 0)
    give_up("Commands failed. The last error was: " + figures.why);
  // Replicas apply their logs up to a second later.
  std::this_thread::sleep_for(apply_time);
  auto out = read_node_costs(cluster);
  const auto elapsed = seconds(steady::now() - begin);
  for (size_t i = 0; i < out.size(); ++i) {
    for (const auto field : cost_fields)
      before[i].*field += idle[i].*field * elapsed;
    out[i] = costs_per(static_cast<double>(count), before[i], out[i]);
  }
  return out;
}

growth_figures measure_cluster(uint32_t nodes, uint32_t partitions, std::chrono::seconds duration,
                               std::span<const load_shape> wanted) {
  const scratch_folder folder;
  trial_cluster cluster{folder.path(), partitions, nodes};
  cluster.create_leagues();
  std::this_thread::sleep_for(apply_time);
  growth_figures out;
  out.statuses = cluster.statuses();
  std::ranges::sort(out.statuses, {}, [](const auto& x) { return x.node().id(); });
  out.idle = measure_idle(cluster, duration);
  for (const auto& load : wanted) {
    const auto count = load.commands * static_cast<uint64_t>(duration.count());
    const auto send = [&] { return measure_count(cluster, load.clients, count); };
    out.loaded.emplace_back(load.name, measure_load(cluster, count, send, out.idle));
  }
  return out;
}

/// Archiving, gateways and collectors of feeds work behind the commands.
void wait_until_idle(trial_cluster& cluster, const std::vector<costs>& idle) {
  constexpr std::chrono::seconds period{2};
  constexpr std::chrono::minutes timeout{10};
  constexpr double tolerance = 1.5;
  const auto deadline = steady::now() + timeout;
  std::this_thread::sleep_for(archive_time);
  while (sum_of(measure_idle(cluster, period)).nodes_us > tolerance * sum_of(idle).nodes_us)
    if (steady::now() > deadline)
      give_up("The nodes did not become idle within ten minutes.");
}

growth_figures measure_results(uint32_t nodes, std::chrono::seconds duration, bool has_feeds) {
  constexpr uint32_t partitions = 36;
  constexpr uint32_t league_count = 1'000;
  constexpr uint32_t teams = 12;
  constexpr size_t clients = 4'096;
  const scratch_folder folder;
  trial_cluster cluster{folder.path(), partitions, nodes, true};
  const auto idle_when_empty = measure_idle(cluster, duration);
  result_load results{cluster, league_count, teams};
  if (has_feeds)
    results.subscribe();
  wait_until_idle(cluster, idle_when_empty);
  growth_figures out;
  out.statuses = cluster.statuses();
  std::ranges::sort(out.statuses, {}, [](const auto& x) { return x.node().id(); });
  out.idle = measure_idle(cluster, duration);
  const auto send = [&] {
    const auto begin = steady::now();
    auto figures = results.measure(clients, std::chrono::hours{1});
    const auto sending = seconds(steady::now() - begin);
    wait_until_idle(cluster, out.idle);
    fmt::print("\n{} results took {:.1f} s, and the nodes were idle after {:.1f} s\n",
               results.matches(), sending, seconds(steady::now() - begin));
    return figures;
  };
  out.loaded.emplace_back("results", measure_load(cluster, results.matches(), send, out.idle));
  return out;
}

costs mean_of(const std::vector<costs>& nodes) {
  return costs_per(static_cast<double>(nodes.size()), {}, sum_of(nodes));
}

void print_nodes(const growth_figures& x) {
  fmt::print("\n{} nodes\n  node leads replicas {:>27}", x.idle.size(),
             "idle: % of core, messages/s");
  for (const auto& [name, nodes] : x.loaded)
    fmt::print(" {:>27}", name + ": us, messages");
  for (size_t i = 0; i < x.idle.size(); ++i) {
    const auto& replicas = x.statuses.at(i).replica();
    fmt::print("\n  {:4} {:5} {:8} {:17.2f} {:9.0f}", i + 1, std::ranges::count_if(replicas, leads),
               replicas.size(), x.idle[i].nodes_us / us_per_percent, x.idle[i].messages);
    for (const auto& [name, nodes] : x.loaded)
      fmt::print(" {:17.1f} {:9.4f}", nodes[i].nodes_us, nodes[i].messages);
  }
  fmt::print("\n");
}

/// Prints rows that compare each cluster's figures with those of the first cluster.
class comparison {
public:
  void add(const std::string& cluster, const growth_figures& x) {
    const auto idle = mean_of(x.idle);
    add_row(cluster, "idle: % of a core", idle.nodes_us / us_per_percent);
    add_row(cluster, "idle: context switches a second", idle.context_switches);
    add_row(cluster, "idle: messages a second", idle.messages);
    add_row(cluster, "idle: bytes sent a second", idle.network_bytes);
    add_row(cluster, "idle: memory, MiB",
            static_cast<double>(x.statuses.at(0).memory_bytes()) / bytes_per_mib);
    for (const auto& [load, nodes] : x.loaded) {
      const auto mean = mean_of(nodes);
      add_row(cluster, load + ": us", mean.nodes_us);
      add_row(cluster, load + ": us, busiest node",
              std::ranges::max(nodes, {}, &costs::nodes_us).nodes_us);
      add_row(cluster, load + ": messages", mean.messages);
      add_row(cluster, load + ": bytes sent", mean.network_bytes);
      add_row(cluster, load + ": syncs", mean.syncs);
    }
  }

  const nlohmann::json& values() const { return values_; }

private:
  void add_row(const std::string& cluster, const std::string& what, double value) {
    auto& values = values_[what];
    values.push_back(value);
    const auto first = values.front().get<double>();
    print_row(cluster + ", " + what, fmt::format("{:.4g}", value), fmt::format("{:.4g}", first),
              first > 0 ? number(value / first, 2) : "", "");
  }

  nlohmann::json values_;
};

int compare_results(std::chrono::seconds duration, bool has_feeds) {
  comparison by_nodes;
  const std::array sizes{3U, 9U};
  for (const auto nodes : sizes) {
    const auto figures = measure_results(nodes, duration, has_feeds);
    print_nodes(figures);
    by_nodes.add(fmt::format("{} nodes", nodes), figures);
  }
  fmt::print("{}\n", nlohmann::json{{"nodes", sizes}, {"by_nodes", by_nodes.values()}}.dump());
  return 0;
}

} // namespace

int main(int argc, char** argv) {
  const std::chrono::seconds duration{count_argument(argc, argv, 1, 3)};
  const std::string_view mode = argc > 2 ? argv[2] : "";
  if (mode == "results" || mode == "feeds")
    return compare_results(duration, mode == "feeds");
  const auto is_quick = mode == "quick";
  if (!is_quick && !mode.empty())
    give_up("Usage: bench_cluster_growth [SECONDS [quick | results | feeds]]");
  const auto sizes = is_quick ? std::vector{4U} : std::vector{3U, 6U, 9U};
  const auto counts = is_quick ? std::vector<uint32_t>{} : std::vector{2U, 6U, 12U, 24U};
  const std::span<const load_shape> all_loads{loads};
  comparison by_nodes;
  for (const auto nodes : sizes) {
    const auto figures = measure_cluster(nodes, default_cluster_partitions, duration,
                                         is_quick ? all_loads.first(1) : all_loads);
    print_nodes(figures);
    by_nodes.add(fmt::format("{} nodes", nodes), figures);
  }
  comparison by_partitions;
  for (const auto partitions : counts) {
    const auto name = fmt::format("{} partitions", partitions);
    fmt::print("\n{} on three nodes\n", name);
    by_partitions.add(
      name, measure_cluster(trial_cluster::replicas, partitions, duration, all_loads.subspan(1)));
  }
  const nlohmann::json all{{"nodes", sizes},
                           {"by_nodes", by_nodes.values()},
                           {"partitions", counts},
                           {"by_partitions", by_partitions.values()}};
  fmt::print("{}\n", all.dump());
}
