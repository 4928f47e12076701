// The hook for an application's own subcommands, and for how its program presents itself.
#pragma once

#include "nodes/command_line/command_line.hpp"
#include "text/program_name.hpp"

#include <memory>
#include <string>

namespace touchline::nodes {

/// How a program presents itself.
struct program_details {
  /// Its name in sentences.
  std::string title = program_name();
  /// The first line of `--help`.
  std::string description = "Runs and manages " + program_name() + ", on one node or as a cluster.";
  /// The default name of a cluster that `setup` creates.
  std::string cluster_name = program_name();
  /// Whether it is installed with a systemd service and a manual page for its configuration, both
  /// named after the program.
  bool is_packaged = false;
};

/// Pass a derived class to `application::extend<application_commands>`. By default an application
/// has the runtime's subcommands only.
class application_commands {
public:
  virtual ~application_commands() = default;

  virtual program_details details() const { return {}; }

  /// Adds subcommands. `--help` lists them by their `group` (see help_layout.hpp), and those
  /// without a group first. Returns the storage for their option values, which the caller keeps
  /// until the command has run.
  virtual std::shared_ptr<void> add(CLI::App& /*app*/, chosen_command& /*chosen*/) const {
    return nullptr;
  }

  /// Adds options or examples to the runtime's subcommands, whose option values are in `args`.
  virtual void adapt(CLI::App& /*app*/, arguments& /*args*/) const {}
};

/// The details of the installed application.
program_details this_program();

} // namespace touchline::nodes
