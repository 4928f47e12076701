#include "nodes/command_line/commands/simulator_command.hpp"

#include "nodes/access/common_options.hpp"
#include "nodes/simulation/world/remote_control.hpp"
#include "nodes/simulation/world/world.hpp"

#include <CLI/CLI.hpp>

#include <iostream>
#include <memory>

namespace touchline::nodes {

namespace {

int run_simulator(const simulated::world_options& options) {
  std::ios::sync_with_stdio(false);
  std::cin.tie(nullptr);
  try {
    simulated::world simulation{options};
    simulated::serve_remote_control(simulation, std::cin, std::cout);
    return 0;
  } catch (const std::exception& error) {
    return fail(std::string{"The simulation has stopped. "} + error.what() + '.');
  }
}

} // namespace

void add_simulator_command(CLI::App& app, std::function<int()>& chosen) {
  auto options = std::make_shared<simulated::world_options>();
  auto* command
    = app.add_subcommand("simulator", "Run servers and commands in virtual time, for a test");
  command->footer("A test sends requests on standard input, and reads events from standard output. "
                  "See reference/simulator.md.");
  command->add_option("--seed", options->seed, "Decides everything that is random (default: 1)");
  command
    ->add_option("--start-ms", options->start_ms,
                 "Time of day at the start, in milliseconds since 1970")
    ->check(CLI::Range(int64_t{0}, int64_t{5'000'000'000'000}));
  command->add_flag("--quick-passwords", options->has_quick_passwords,
                    "Hash new passwords with the least work. They then fit only in a simulation");
  command->callback([options, &chosen] { chosen = [options] { return run_simulator(*options); }; });
}

} // namespace touchline::nodes
