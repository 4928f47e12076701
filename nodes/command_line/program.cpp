// The program of every application: reads the command line and runs what it says.
#include "nodes/application/installed_application.hpp"
#include "nodes/command_line/application_commands.hpp"
#include "nodes/command_line/backup_commands.hpp"
#include "nodes/command_line/cluster_commands.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/command_line/front_command.hpp"
#include "nodes/command_line/setup_command.hpp"
#include "nodes/command_line/simulation_command.hpp"
#include "nodes/command_line/upgrade_command.hpp"
#include "nodes/telemetry/program_version.hpp"

#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>

#include <iostream>

namespace touchline::nodes {

namespace {

int run_program(int argc, char** argv) {
  const auto& own = extension<application_commands>();
  spdlog::set_default_logger(spdlog::stderr_color_mt(program_name()));
  CLI::App app{own.details().description, program_name()};
  app.set_version_flag("--version", program_version());
  app.require_subcommand(1);
  arguments args;
  chosen_command chosen;
  const auto own_arguments = own.add(app, chosen);
  add_account_commands(app, args, chosen);
  add_inspection_commands(app, args, chosen);
  add_membership_commands(app, args, chosen);
  add_shell_command(app, args, chosen);
  add_setup_command(app, chosen);
  add_backup_commands(app, args, chosen);
  add_upgrade_command(app, args, chosen);
  add_cluster_commands(app, chosen);
  front::add_front_command(app, args, chosen);
  simulated::add_simulate_cluster(app, chosen);
  own.adapt(app, args);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& wrong) {
    if (wrong.get_exit_code() == 0)
      return app.exit(wrong);
    std::cerr << program_name() << ": " << wrong.what() << "\nRun with --help for the usage.\n";
    return 2;
  }
  return chosen();
}

} // namespace

program_details this_program() {
  return extension<application_commands>().details();
}

} // namespace touchline::nodes

int touchline::run(const application& app, int argc, char** argv) {
  if (auto mistake = nodes::install(app)) {
    std::cerr << app.parts().name << ": " << *mistake << '\n';
    return 2;
  }
  return nodes::run_program(argc, argv);
}
