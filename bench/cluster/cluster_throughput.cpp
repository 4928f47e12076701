// Durable, replicated commands with 1, 64 and 256 clients: their rate, latency and cost. etcd and
// PostgreSQL get writes of the same size, on three servers each.
//
//   bench_cluster_throughput [SECONDS [touchline|etcd|postgres|all [RUNS]]]
//
// The second argument names what Touchline is compared with; "touchline" measures it alone.
#include "bench/cluster/costs.hpp"
#include "bench/cluster/etcd_cluster.hpp"
#include "bench/cluster/postgres_cluster.hpp"
#include "bench/cluster/report.hpp"
#include "bench/cluster/result_load.hpp"
#include "bench/scratch_folder.hpp"

#include <fmt/format.h>

#include <csignal>
#include <map>

using namespace touchline::bench;

namespace {

constexpr std::array<size_t, 3> client_counts{1, 64, 256};
constexpr auto warm_up = std::chrono::seconds{2};
constexpr size_t usual_clients = 64;

using figures_by_clients = std::map<size_t, load_figures>;

/// Warms a system up and measures it with each number of clients.
template <class Load>
figures_by_clients measure_each(std::chrono::seconds duration, const Load& load) {
  load(usual_clients, warm_up);
  figures_by_clients out;
  for (const auto clients : client_counts)
    out[clients] = load(clients, duration);
  return out;
}

struct costed_load {
  load_figures figures;
  costs per_command;
};

template <class Load>
costed_load measure_costs(trial_cluster& cluster, const Load& load) {
  const auto before = read_costs(cluster);
  const auto figures = load();
  if (figures.failed > 0)
    give_up(fmt::format("{} commands failed. The last error was: {}", figures.failed, figures.why));
  return {figures,
          costs_per(static_cast<double>(figures.acknowledged), before, read_costs(cluster))};
}

void add_costs(report& out, const std::string& load, const costs& x, const std::string& aim = {}) {
  out.add(load + ": nodes' processor time, us", x.nodes_us, 0, aim);
  out.add(load + ": client's processor time, us", x.client_us);
  out.add(load + ": context switches", x.context_switches);
  out.add(load + ": messages", x.messages);
  out.add(load + ": syncs", x.syncs);
  out.add(load + ": bytes written", x.bytes_written);
  out.add(load + ": bytes that reach the disk", x.disk_bytes);
}

std::string load_name(size_t clients) {
  return fmt::format("{} client{}", clients, clients == 1 ? "" : "s");
}

/// Seconds from killing all nodes until every league has answered a command again.
double measure_recovery(trial_cluster& cluster) {
  for (uint32_t id = 1; id <= cluster.size(); ++id)
    cluster.node(id).signal(SIGKILL);
  const auto began = steady::now();
  for (uint32_t id = 1; id <= cluster.size(); ++id) {
    cluster.node(id).kill();
    cluster.start(id);
  }
  if (const auto figures = measure_count(cluster, leagues, leagues); figures.failed > 0)
    give_up("The cluster did not recover: " + figures.why);
  return seconds(steady::now() - began);
}

figures_by_clients measure_touchline(std::chrono::seconds duration, report& out) {
  std::map<size_t, std::string> aims{{64, "<= 45"}, {256, "<= 28"}};
  const scratch_folder folder;
  trial_cluster cluster{folder.path()};
  cluster.create_leagues();
  measure_commands(cluster, usual_clients, warm_up);
  figures_by_clients figures;
  for (const auto clients : client_counts) {
    const auto load
      = measure_costs(cluster, [&] { return measure_commands(cluster, clients, duration); });
    figures[clients] = load.figures;
    const auto name = load_name(clients);
    out.add(name + ": commands a second", load.figures.per_second);
    out.add(name + ": p50, ms", load.figures.p50_ms);
    out.add(name + ": p99, ms", load.figures.p99_ms);
    add_costs(out, name, load.per_command, aims[clients]);
  }
  constexpr double mebibyte = 1 << 20;
  out.add("anonymous memory of a node afterwards, MiB",
          static_cast<double>(cluster.node(1).anonymous_bytes()) / mebibyte);
  out.add("recovery after killing all nodes, s", measure_recovery(cluster), 0, "<= 2");
  return figures;
}

void measure_results(std::chrono::seconds duration, report& out) {
  const scratch_folder folder;
  trial_cluster cluster{folder.path()};
  result_load results{cluster};
  const auto load
    = measure_costs(cluster, [&] { return results.measure(usual_clients, duration); });
  const auto name = "results, " + load_name(usual_clients);
  out.add(name + ": flows a second", load.figures.per_second);
  out.add(name + ": p99, ms", load.figures.p99_ms);
  add_costs(out, name, load.per_command);
}

figures_by_clients measure_etcd([[maybe_unused]] std::chrono::seconds duration) {
#ifdef TOUCHLINE_BENCH_ETCD
  const scratch_folder folder;
  etcd_cluster cluster{folder.path()};
  return measure_each(
    duration, [&](size_t clients, auto length) { return cluster.measure_puts(clients, length); });
#else
  give_up_on_etcd();
#endif
}

figures_by_clients measure_postgres(std::chrono::seconds duration) {
  const scratch_folder folder;
  postgres_cluster cluster{folder.path() / "postgres"};
  return measure_each(duration, [&](size_t clients, auto length) {
    return cluster.measure_inserts(clients, length);
  });
}

void compare(report& out, const figures_by_clients& ours, const std::string& peer,
             const figures_by_clients& theirs, std::map<size_t, std::string> rate_aims,
             const std::string& latency_aim) {
  for (const auto clients : client_counts) {
    const auto& x = ours.at(clients);
    const auto& y = theirs.at(clients);
    const auto name = fmt::format("{}, {}", peer, load_name(clients));
    out.add(name + ": writes a second", x.per_second, y.per_second, rate_aims[clients]);
    out.add(name + ": p50, ms", x.p50_ms, y.p50_ms);
    out.add(name + ": p99, ms", x.p99_ms, y.p99_ms, latency_aim);
    if (y.failed > 0)
      out.add(name + ": failed writes", static_cast<double>(x.failed),
              static_cast<double>(y.failed));
  }
}

} // namespace

int main(int argc, char** argv) {
  const std::chrono::seconds duration{count_argument(argc, argv, 1, 8)};
  const std::string peers = argc > 2 ? argv[2] : "all";
  const auto runs = count_argument(argc, argv, 3, 1);
  if (peers != "touchline" && peers != "etcd" && peers != "postgres" && peers != "all")
    give_up("Usage: bench_cluster_throughput [SECONDS [touchline|etcd|postgres|all [RUNS]]]");
  report out;
  for (int run = 0; run < runs; ++run) {
    const auto ours = measure_touchline(duration, out);
    if (peers == "etcd" || peers == "all")
      compare(out, ours, "etcd", measure_etcd(duration), {{64, ">= 3"}, {256, ">= 4"}}, "< 1");
    if (peers == "postgres" || peers == "all")
      compare(out, ours, "PostgreSQL", measure_postgres(duration), {{1, ">= 1"}, {64, ">= 2"}}, "");
    measure_results(duration, out);
  }
  out.print();
}
