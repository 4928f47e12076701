// What partitions cost: the rate with 24 of them beside that with one, and three idle nodes.
//
//   bench_cluster_partitions [SECONDS [RUNS]]
#include "bench/cluster/costs.hpp"
#include "bench/cluster/report.hpp"
#include "bench/scratch_folder.hpp"

#include <thread>

using namespace touchline::bench;

namespace {

double rate_with(uint32_t partitions, std::chrono::seconds duration) {
  constexpr size_t clients = 64;
  const scratch_folder folder;
  trial_cluster cluster{folder.path(), partitions};
  cluster.create_leagues();
  measure_commands(cluster, clients, std::chrono::seconds{1});
  const auto figures = measure_commands(cluster, clients, duration);
  if (figures.failed > 0)
    give_up("Commands failed. The last error was: " + figures.why);
  return figures.per_second;
}

costs idle_costs_per_second(std::chrono::seconds duration) {
  const scratch_folder folder;
  trial_cluster cluster{folder.path()};
  cluster.create_leagues();
  // Until the commands have been applied.
  std::this_thread::sleep_for(std::chrono::seconds{2});
  const auto before = read_costs(cluster);
  std::this_thread::sleep_for(duration);
  return costs_per(seconds(duration), before, read_costs(cluster));
}

} // namespace

int main(int argc, char** argv) {
  constexpr uint32_t many = 24;
  constexpr double us_per_percent = 10'000;
  const std::chrono::seconds duration{count_argument(argc, argv, 1, 8)};
  const auto runs = count_argument(argc, argv, 2, 1);
  report out;
  for (int run = 0; run < runs; ++run) {
    const auto with_one = rate_with(1, duration);
    out.add("64 clients: commands a second, 24 partitions and 1", rate_with(many, duration),
            with_one, ">= 0.85");
    const auto idle = idle_costs_per_second(duration);
    out.add("idle: nodes' processor time, % of a core", idle.nodes_us / us_per_percent, 0, "<= 1");
    out.add("idle: context switches a second", idle.context_switches);
    out.add("idle: messages a second", idle.messages);
  }
  out.print();
}
