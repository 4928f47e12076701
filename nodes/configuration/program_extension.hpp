// What an application adds to its program: subcommands, settings, and the services that a node
// starts from those settings.
#pragma once

#include "nodes/application/installed_application.hpp"
#include "nodes/configuration/settings_section.hpp"
#include "text/program_name.hpp"

#include <nlohmann/json.hpp>

#include <any>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace CLI { // NOLINT(readability-identifier-naming): the library's name
class App;
}

namespace touchline::nodes {

class node_services;
class server_observer;
struct arguments;
struct configuration;
struct task_host;

/// What `config check` prints about a section of a usable file.
struct section_summary {
  std::string section;
  /// One line.
  std::string text;
  nlohmann::ordered_json json;
};

/// Settings, such as "cluster.tls.key", with the files that they name.
using named_files = std::vector<std::pair<std::string, std::filesystem::path>>;

struct sandbox_addresses {
  /// Such as "http://127.0.0.1:40123".
  std::string page;
  /// A mail server without TLS or login, whose emails are listed.
  std::string mail_host;
  uint16_t mail_port = 0;
};

/// What an application adds to the configuration of a sandbox.
struct sandbox_additions {
  caf::settings values;
  /// Values and sections, such as "mail.limits", that the operator's file may replace or add. None
  /// may hold a path, an address or a credential.
  std::vector<std::string_view> copied;
};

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

/// An extension. By default a program has the runtime's subcommands and settings only.
class program_extension {
public:
  virtual ~program_extension() = default;

  // -- the command line ---------------------------------------------------------------------------

  virtual program_details details() const { return {}; }

  /// Adds subcommands. `--help` lists them by their `group` (see help_layout.hpp), and those
  /// without a group first. Returns the storage for their option values, which the caller keeps
  /// until the command has run.
  virtual std::shared_ptr<void> add_commands(CLI::App& /*app*/,
                                             std::function<int()>& /*chosen*/) const {
    return nullptr;
  }

  /// Adds options or examples to the runtime's subcommands, whose option values are in `args`.
  virtual void adapt_commands(CLI::App& /*app*/, arguments& /*args*/) const {}

  // -- the configuration file ---------------------------------------------------------------------

  /// The names of the application's top-level sections.
  virtual std::vector<std::string> sections() const { return {}; }

  /// Reads the application's sections, and its keys in `node`, the section `touchline`. Mistakes
  /// are recorded in the file. The result becomes `configuration::application`.
  virtual std::any read_settings(settings_file& /*file*/, settings_section& /*node*/) const {
    return {};
  }

  /// Further checks for `config check`, which records mistakes in the file and prints the result.
  virtual std::vector<section_summary> check_settings(settings_file&, const configuration&) const {
    return {};
  }

  /// The files that a node must be able to read.
  virtual named_files files(const configuration&) const { return {}; }

  virtual sandbox_additions add_to_sandbox(const sandbox_addresses&) const { return {}; }

  /// The name of the node role that hosts partitions.
  virtual std::string data_role() const { return "data"; }

  /// Called once by the commands `node` and `front`. `id` is the node's, or 0 for a single server.
  virtual std::shared_ptr<server_observer> observe_server(const configuration&,
                                                          uint32_t /*id*/) const {
    return nullptr;
  }

  /// Called by `node_tasks` once the node runs. The result is destroyed after the last attempt of
  /// an effect that uses it, and before the node hands over its partitions.
  virtual std::shared_ptr<node_services> start_services(const configuration&,
                                                        const task_host&) const {
    return nullptr;
  }
};

/// The details of the installed application.
inline program_details this_program() {
  return extension<program_extension>().details();
}

} // namespace touchline::nodes
