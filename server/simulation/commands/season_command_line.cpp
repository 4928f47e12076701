#include "server/simulation/commands/season_command_line.hpp"

#include "nodes/command_line/chosen_cluster.hpp"
#include "nodes/command_line/setup/installed_file.hpp"
#include "nodes/configuration/settings_file.hpp"
#include "nodes/front/front_configuration.hpp"
#include "server/imports/requests/import_commands.hpp"
#include "server/shared/terminal/pace.hpp"
#include "server/simulation/commands/terminal_page.hpp"

namespace touchline::server {

namespace {

constexpr const char* default_config_file = "config/default.conf";

void add_pace(CLI::App& command, league_arguments& args) {
  command
    .add_option("--pace", args.pace,
                "Maximum number of matches to play per second (default: no limit)")
    ->check(CLI::Range(slowest_pace, fastest_pace));
}

/// The configuration of the current folder; without one that which was installed with the program,
/// which keeps its data in the current folder.
void choose_configuration(league_arguments& args) {
  if (!nodes::file_in_environment().empty())
    return;
  args.config_file = default_config_file;
  std::error_code none;
  auto installed = nodes::installed_file("default.conf");
  if (std::filesystem::exists(default_config_file, none) || installed.empty())
    return;
  args.config_file = installed.string();
  if (args.data_directory.empty() && args.connect.empty()
      && !nodes::settings_environment::of_process().find("touchline.data-directory"))
    args.data_directory = nodes::configuration{}.data_directory.string();
}

/// On a terminal with the page beside it; the nodes of a cluster have pages of their own.
int run_as_seen(const season_options& options, const league_arguments& args) {
  if (options.connect || !is_on_terminal())
    return run_default_node(options, args.fresh);
  auto page = read_terminal_page(args.config_file);
  if (!page)
    return nodes::fail(page.error());
  // Before anything begins a thread.
  const nodes::end_signals signals;
  return run_default_node(options, args.fresh, terminal_page(*page, options, signals));
}

void add_run(CLI::App& app, league_arguments& args, nodes::chosen_command& chosen) {
  auto* run
    = app.add_subcommand("run", "Play the season named in the configuration and print its table");
  run->footer("In a terminal, this also serves the web page until you press Ctrl-C. An interrupted "
              "season continues when you run the command again, and results that are already "
              "recorded are kept. It never connects to a cluster unless you use --connect.");
  nodes::add_common(*run, args);
  add_pace(*run, args);
  run
    ->add_flag("--fresh", args.fresh,
               "Delete all leagues and accounts in the data directory and start again")
    ->excludes(run->get_option("--connect"));
  run->callback([&args, &chosen] {
    chosen = [&args] {
      if (args.config_file.empty())
        choose_configuration(args);
      auto options = nodes::resolve(args, nodes::cluster_file::settings_only);
      return options ? run_as_seen({*options, args.pace}, args) : 1;
    };
  });
}

void add_replay(CLI::App& season, league_arguments& args, nodes::chosen_command& chosen) {
  auto* replay = season.add_subcommand("replay", "Replay a season from a file and print its table");
  replay->footer(
    "Imports the season with the sponsors in the configuration. If the file has unplayed matches, "
    "the table so far is printed. Run the command again to continue an interrupted replay. A file "
    "that contradicts a recorded result is refused.\n"
    "With --format json, a season is an object with league, season, complete, note and table. Each "
    "table row has position, team, played, won, drawn, lost, goals_for, goals_against, "
    "goal_difference, points, deducted, note, place, decided_by and group. The field complete is "
    "true once every match has been played, or the season has been decided on points per game. "
    "Several seasons are printed as {\"seasons\": [...]}.");
  replay->add_option("FILE", args.file, season_file_help)->required();
  add_reading(*replay, args);
  add_storing(*replay, args);
  allow_rules_file(*replay);
  add_deductions(*replay, args);
  replay->add_flag("--points-per-game", args.choice.rules.points_per_game,
                   "Decide an unfinished season on points per game");
  nodes::add_common(*replay, args);
  nodes::add_output(*replay, args);
  add_pace(*replay, args);
  replay->callback([&args, &chosen] {
    chosen = [&args] {
      auto options = nodes::resolve(args);
      return options && parse_deductions(args) && parse_rules(args)
               ? replay_season({*options, args.pace}, args.file, args.choice)
               : 1;
    };
  });
}

/// The pyramid's file is also the configuration, unless it names neither a cluster nor a data
/// directory, and a cluster was started from this folder.
tl::expected<std::filesystem::path, std::string> configuration_for_pyramid(
  const league_arguments& args) {
  std::filesystem::path own{args.pyramid_file};
  if (const auto file = nodes::settings_file::read_without_environment(own);
      nodes::says_where_to_work(args)
      || (file
          && (file->settings().contains("cluster")
              || caf::get_if(&file->settings(), "touchline.data-directory"))))
    return own;
  return nodes::choose_launched_cluster().map(
    [&own](const std::filesystem::path& launched) { return launched.empty() ? own : launched; });
}

int play_simulation(league_arguments& args) {
  std::optional<pyramid_configuration> pyramid;
  if (!args.pyramid_file.empty()) {
    auto read = read_pyramid(args.pyramid_file);
    if (!read)
      return nodes::fail(read.error());
    pyramid = std::move(*read);
    if (args.with_cup)
      if (const auto added = add_default_cup(*pyramid); !added)
        return nodes::fail(added.error());
    if (args.config_file.empty()) {
      const auto file = configuration_for_pyramid(args);
      if (!file)
        return nodes::fail(file.error());
      args.config_file = file->string();
    }
  }
  auto options = nodes::resolve(args);
  if (!options)
    return 1;
  return pyramid ? simulate_pyramid({*options, args.pace}, *pyramid, args.simulated)
                 : simulate_seasons({*options, args.pace}, args.simulated);
}

void add_simulate(CLI::App& season, league_arguments& args, nodes::chosen_command& chosen) {
  auto* simulate = season.add_subcommand("simulate", "Simulate seasons with random results");
  simulate->footer(
    "Use either --teams or --pyramid. Run the command again to continue an interrupted "
    "simulation.\n"
    "With --format json, seasons have the same form as in `touchline season replay`. With "
    "--pyramid, the output is a list of objects with season and leagues, and each entry in leagues "
    "also has promoted, play_off_winner and relegated. A season with a cup also has cup, with its "
    "winner and runner_up.");
  auto* league = simulate->add_option_group("league", "The league to simulate");
  league
    ->add_option("--teams", args.simulated.teams,
                 "Simulate one division with this many generated teams")
    ->check(CLI::Range(2, 64));
  auto* pyramid
    = league->add_option("--pyramid", args.pyramid_file,
                         "Simulate the divisions in this file, such as config/england.conf, with "
                         "promotion, transfers and sponsors");
  league->require_option(1);
  simulate
    ->add_flag("--cup", args.with_cup,
               "Play a knock-out cup for all teams every season, if the file of --pyramid has no "
               "cup section")
    ->needs(pyramid);
  simulate
    ->add_option("--seasons", args.simulated.seasons, "Number of consecutive seasons (default: 1)")
    ->check(CLI::Range(1, 1000));
  simulate
    ->add_option("--model", args.simulated.model,
                 "Model that generates the results; 1 reproduces version 0.1.0 (default: 2). A "
                 "simulation that has started keeps its model")
    ->check(CLI::Range(1U, touchline::league::newest_model));
  simulate
    ->add_option("--seed", args.simulated.seed,
                 "Random seed; the same seed gives exactly the same seasons (default: 1)")
    ->check(CLI::Validator{[](const std::string& text) {
                             return text.starts_with('-')
                                      ? "the seed must be a whole number, 0 or more"
                                      : std::string{};
                           },
                           ""});
  nodes::add_common(*simulate, args);
  nodes::add_output(*simulate, args);
  add_pace(*simulate, args);
  simulate->callback([&args, &chosen] { chosen = [&args] { return play_simulation(args); }; });
}

} // namespace

void add_season_commands(CLI::App& app, league_arguments& args, nodes::chosen_command& chosen) {
  add_run(app, args, chosen);
  auto* season = app.add_subcommand("season", "Import, replay or simulate seasons");
  season->require_subcommand(1);
  add_replay(*season, args, chosen);
  add_import_commands(*season, args, chosen);
  add_simulate(*season, args, chosen);
}

} // namespace touchline::server
