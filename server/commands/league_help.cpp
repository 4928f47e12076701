// The league's examples in the help of the runtime's commands.
#include "server/commands/league_command_line.hpp"

#include <array>
#include <string_view>
#include <vector>

namespace touchline::nodes {

namespace {

/// The help of an option in a command and its subcommands.
struct option_help {
  std::string_view command;
  const char* option;
  const char* text;
};

constexpr const char* cluster_file_help = "A cluster's file, as config/cluster-3.conf";

constexpr auto league_options = std::to_array<option_help>({
  {"account", "ACCOUNT", "PYRAMID/NAME, or NAME for an account that belongs to no pyramid"},
  {"send", "MESSAGE", "Its name, as in team.update or stats.get"},
  {"history", "ADDRESS", "As in fixture-manager/english-premier-league/2022-23"},
  {"dead-letters", "ID", "As in team/en/arsenal-fc@7"},
  {"setup", "--data-dir",
   "Where leagues are kept (default: as in the configuration that is there)"},
  {"node", "--config", cluster_file_help},
  {"cluster", "--config", cluster_file_help},
  {"config", "FILE", "As config/default.conf or config/cluster-3.conf (default: the service's)"},
  {"front", "--public-reads", "Let everybody read leagues without a token, as a viewer may"},
});

void reword(CLI::App& command, std::string_view top_command) {
  // The commands that have `--connect` share one `--config`.
  if (auto* config = command.get_option_no_throw("--config");
      config && command.get_option_no_throw("--connect"))
    config->description("A node's configuration, as config/default.conf. With that of a server, "
                        "the command works against its running cluster");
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

} // namespace touchline::nodes
