// The program of every application: reads the command line and runs what it says.
#include "nodes/application/installed_application.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/command_line/commands/backup_commands.hpp"
#include "nodes/command_line/commands/cluster_commands.hpp"
#include "nodes/command_line/commands/compact_command.hpp"
#include "nodes/command_line/commands/erasure_commands.hpp"
#include "nodes/command_line/commands/front_command.hpp"
#include "nodes/command_line/commands/health_command.hpp"
#include "nodes/command_line/commands/key_command.hpp"
#include "nodes/command_line/commands/simulator_command.hpp"
#include "nodes/command_line/commands/tenant_commands.hpp"
#include "nodes/command_line/commands/token_commands.hpp"
#include "nodes/command_line/commands/upgrade_command.hpp"
#include "nodes/command_line/help_layout.hpp"
#include "nodes/command_line/sandbox/sandbox_command.hpp"
#include "nodes/command_line/setup/setup_command.hpp"
#include "nodes/configuration/program_extension.hpp"
#include "nodes/telemetry/program_version.hpp"

#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>

#include <iostream>

namespace touchline::nodes {

namespace {

/// The notes of the top-level help.
std::string general_notes() {
  return "Run `" + program_name()
         + " COMMAND --help` for the options of a command.\n"
           "Most commands work either on a data directory (--data-dir) or on a running cluster "
           "(--connect). On a machine that runs a node, --config with the cluster's configuration "
           "file is enough to reach the cluster. The command then acts as an operator, using "
           "client-operator.pem from the directory of cluster.tls.ca, or else the node's own "
           "certificate and identity.key. The commands nodes, partitions, shell, compact and "
           "upgrade use "
           "the service's configuration file by default.\n"
           "Without --config, --connect or --data-dir, a command uses the running cluster that you "
           "started from the current folder, and says so on standard error.\n"
           "A command will not create data in the default data directory if that directory holds a "
           "cluster's nodes, or if --config names a cluster that has never run on this machine. "
           "Use --data-dir to choose a directory explicitly.\n"
           "An encrypted data directory needs its key, from --config or from the file in "
           "TOUCHLINE_KEY_FILE.\n"
           "Environment variables override the configuration file: "
         + variable_of_setting("front.listen") + " sets front.listen, and "
         + variable_of_setting("config")
         + " replaces --config.\n"
           "Results go to standard output. Progress, logs and errors go to standard error. The "
           "exit status is 0 on success, 1 if the command fails or is refused, 2 for a usage "
           "error, and 130 if Ctrl-C interrupts it before it has finished.";
}

int run_program(int argc, char** argv) {
  const auto& own = extension<program_extension>();
  spdlog::set_default_logger(spdlog::stderr_color_mt(program_name()));
  CLI::App app{own.details().description, program_name()};
  use_help_layout(app);
  app.set_version_flag("--version", program_version(), "Print the version and exit");
  app.require_subcommand(1);
  arguments args;
  chosen_command chosen;
  const auto own_arguments = own.add_commands(app, chosen);
  // A command joins the group that `app` has when the command is added.
  app.group(help_groups::server);
  add_setup_command(app, chosen);
  front::add_front_command(app, args, chosen);
  add_cluster_commands(app, chosen);
  add_health_command(app, chosen);
  add_key_command(app, chosen);
  add_membership_commands(app, args, chosen);
  add_account_commands(app, args, chosen);
  add_token_commands(app, args, chosen);
  app.group(help_groups::inspect);
  add_shell_command(app, args, chosen);
  add_inspection_commands(app, args, chosen);
  add_simulator_command(app, chosen);
  app.group(help_groups::backup);
  add_backup_commands(app, args, chosen);
  sandbox::add_sandbox_command(app, chosen);
  add_tenant_commands(app, args, chosen);
  add_compact_command(app, args, chosen);
  add_erasure_commands(app, args, chosen);
  add_upgrade_command(app, args, chosen);
  app.footer(general_notes());
  own.adapt_commands(app, args);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& wrong) {
    if (wrong.get_exit_code() == 0)
      return app.exit(wrong);
    std::cerr << program_name() << ": " << wrong.what() << "\nRun with --help for usage.\n";
    return 2;
  }
  return chosen();
}

} // namespace

} // namespace touchline::nodes

int touchline::run(const application& app, int argc, char** argv) {
  if (auto mistake = nodes::install(app)) {
    std::cerr << app.parts().name << ": " << *mistake << '\n';
    return 2;
  }
  return nodes::run_program(argc, argv);
}
