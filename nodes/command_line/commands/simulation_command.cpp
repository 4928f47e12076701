#include "nodes/command_line/commands/simulation_command.hpp"

#include "nodes/simulation/simulation_run.hpp"
#include "text/program_name.hpp"

#include <CLI/CLI.hpp>
#include <spdlog/spdlog.h>

#include <iostream>
#include <memory>

#include <unistd.h>

namespace touchline::simulated {

namespace {

struct choice {
  scenario tested;
  uint64_t seeds = 100;
  uint64_t first_seed = 1;
  uint32_t nodes = 3;
  bool verbose = false;
};

void print_failure(const choice& what, uint64_t seed, const run_outcome& outcome) {
  std::cout << "seed " << seed << ":";
  for (auto& problem : outcome.problems)
    std::cout << ' ' << problem;
  std::cout << " To reproduce: " << program_name() << " simulate-cluster --nodes " << what.nodes
            << " --seeds 1"
            << " --first-seed " << seed << " --verbose" << std::endl;
}

int simulate(const choice& what) {
  spdlog::set_level(what.verbose ? spdlog::level::info : spdlog::level::off);
  uint64_t failed = 0;
  const auto shows = ::isatty(STDERR_FILENO) == 1;
  for (uint64_t i = 0; i < what.seeds; ++i) {
    auto seed = what.first_seed + i;
    auto outcome = run_seed(what.tested, seed, what.nodes);
    if (!outcome.problems.empty()) {
      ++failed;
      print_failure(what, seed, outcome);
    }
    if (what.verbose)
      std::cerr << "seed " << seed << ": " << outcome.simulated_ms << " ms, " << outcome.messages
                << " messages, " << outcome.crashes << " crashes, " << outcome.losses
                << " lost disks, stale disks or duplicate nodes, "
                << (outcome.had_conflict ? "a conflict" : "no conflict") << ", trace " << std::hex
                << outcome.trace << std::dec << '\n';
    else if (shows || i + 1 == what.seeds)
      std::cerr << (shows ? "\r" : "") << i + 1 << " of " << what.seeds << " seeds, " << failed
                << " failed" << std::flush;
  }
  if (!what.verbose)
    std::cerr << '\n';
  return failed == 0 ? 0 : 1;
}

} // namespace

void add_simulate_cluster(CLI::App& app, std::function<int()>& chosen, const scenario& tested) {
  auto what = std::make_shared<choice>(choice{tested});
  auto* command = app.add_subcommand("simulate-cluster", tested.description);
  command->footer("Each seed runs one simulated cluster with network, disk and clock faults, and "
                  "checks that no acknowledged write is lost. Every run ends with a power cut and "
                  "a node restored from a disk image. A second cluster then has its clocks set "
                  "wrong by minutes to years. The exit status is 1 if any seed fails.");
  command->add_option("--seeds", what->seeds, "Number of seeds to run (default: 100)")
    ->check(CLI::Range(1, 1'000'000'000));
  command->add_option("--first-seed", what->first_seed,
                      "First seed; the rest are consecutive (default: 1)");
  command->add_option("--nodes", what->nodes, "Number of nodes in each cluster (default: 3)")
    ->check(CLI::IsMember({3, 5}));
  command->add_flag("--verbose", what->verbose, "Print the nodes' logs");
  command->callback([what, &chosen] { chosen = [what] { return simulate(*what); }; });
}

} // namespace touchline::simulated
