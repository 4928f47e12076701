#include "server/program/league_help.hpp"

#include <CLI/CLI.hpp>
#include <array>
#include <string_view>
#include <vector>

namespace touchline::server {

namespace {

/// The help of an option in a command and its subcommands.
struct option_help {
  std::string_view command;
  const char* option;
  const char* text;
};

constexpr const char* cluster_file_help
  = "The cluster's configuration file, such as config/cluster-3.conf";

constexpr auto league_options = std::to_array<option_help>({
  {"account", "ACCOUNT",
   "LEAGUE/NAME, or just NAME for an account that belongs to no league. A team's own account is "
   "LEAGUE/TEAM"},
  {"send", "MESSAGE", "Message name, such as team.update or stats.get"},
  {"history", "ADDRESS", "Entity address, such as fixture-manager/english-premier-league/2022-23"},
  {"dead-letters", "ID", "Dead letter ID, such as team/en/arsenal-fc@7"},
  {"node", "--config", cluster_file_help},
  {"cluster", "--config", cluster_file_help},
  {"config", "FILE",
   "Configuration file to check, such as config/cluster-3.conf (default: the service's)"},
  {"front", "--public-reads", "Give everyone a viewer's read access to leagues without signing in"},
});

void reword(CLI::App& command, std::string_view top_command) {
  // The commands that have `--connect` share one `--config`.
  if (auto* config = command.get_option_no_throw("--config");
      config && command.get_option_no_throw("--connect"))
    config->description(
      "Configuration file; config/default.conf explains the settings. If it describes a cluster "
      "with a node on this machine, the command connects to that cluster");
  for (const auto& help : league_options)
    if (auto* option = command.get_option_no_throw(help.option);
        option && help.command == top_command)
      option->description(help.text);
}

} // namespace

void use_league_help(CLI::App& app) {
  const auto all = [](CLI::App*) { return true; };
  for (auto* command : app.get_subcommands(all)) {
    reword(*command, command->get_name());
    for (auto* below : command->get_subcommands(all))
      reword(*below, command->get_name());
  }
}

} // namespace touchline::server
