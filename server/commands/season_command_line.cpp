// run and season.
#include "nodes/command_line/installed_file.hpp"
#include "nodes/front/front_configuration.hpp"
#include "server/commands/league_command_line.hpp"
#include "server/commands/reading_options.hpp"
#include "server/commands/terminal_page.hpp"

namespace touchline::nodes {

namespace {

constexpr const char* default_config_file = "config/default.conf";

void add_pace(CLI::App& command, league_arguments& args) {
  command.add_option("--pace", args.pace, "At most so many matches a second")
    ->check(CLI::Range(0.001, 1e9));
}

/// The configuration of the current folder; without one that which was installed with the program,
/// which keeps its data in the current folder.
void choose_configuration(league_arguments& args) {
  args.config_file = default_config_file;
  std::error_code none;
  auto installed = installed_file("default.conf");
  if (std::filesystem::exists(default_config_file, none) || installed.empty())
    return;
  args.config_file = installed.string();
  if (args.data_directory.empty() && args.connect.empty())
    args.data_directory = configuration{}.data_directory.string();
}

/// On a terminal with the page beside it; the nodes of a cluster have pages of their own.
int run_as_seen(const season_options& options, const league_arguments& args) {
  if (options.connect || !front::is_on_terminal())
    return run_default_node(options, args.fresh);
  auto page = front::read_terminal_page(args.config_file);
  if (!page)
    return fail(page.error());
  // Before anything begins a thread.
  const end_signals signals;
  return run_default_node(options, args.fresh, front::terminal_page(*page, options, signals));
}

void add_run(CLI::App& app, league_arguments& args, chosen_command& chosen) {
  auto* run
    = app.add_subcommand("run", "Play the configured season on the default node; on a terminal "
                                "with the page beside it, until Ctrl-C");
  add_common(*run, args);
  add_pace(*run, args);
  run->add_flag("--fresh", args.fresh, "Start over: forget what the data directory holds")
    ->excludes(run->get_option("--connect"));
  run->callback([&args, &chosen] {
    chosen = [&args] {
      if (args.config_file.empty())
        choose_configuration(args);
      auto options = resolve(args, cluster_file::settings_only);
      return options ? run_as_seen({*options, args.pace}, args) : 1;
    };
  });
}

void add_replay(CLI::App& season, league_arguments& args, chosen_command& chosen) {
  auto* replay = season.add_subcommand("replay", "Play a season that was played, from a file");
  replay->add_option("FILE", args.file, "football.json, CSV, XLSX, Football.TXT")->required();
  add_reading(*replay, args);
  allow_rules_file(*replay);
  add_deductions(*replay, args);
  replay->add_flag("--points-per-game", args.choice.rules.points_per_game,
                   "Decide a season that was not finished by points per game");
  add_common(*replay, args);
  add_output(*replay, args);
  add_pace(*replay, args);
  replay->callback([&args, &chosen] {
    chosen = [&args] {
      auto options = resolve(args);
      return options && parse_deductions(args) && parse_rules(args) && parse_reading(args)
               ? replay_season({*options, args.pace}, args.file, args.choice)
               : 1;
    };
  });
}

void add_import(CLI::App& season, league_arguments& args, chosen_command& chosen) {
  // clang-format takes a variable "import" for a keyword.
  auto* command
    = season.add_subcommand("import", "Bring a season up to date from a file, again and again");
  command->add_option("FILE", args.file, "football.json, CSV, XLSX, Football.TXT")->required();
  command->add_flag("--preview", args.preview, "Show what would change, and change nothing");
  command->add_flag("--corrections", args.choice.corrections,
                    "Take results that the file has otherwise than the league");
  command->add_option("--into", args.choice.league, "Key of the league (default: from its name)");
  command->add_option("--season", args.choice.season, "Key of the season (default: from the file)");
  command
    ->add_option("--team", args.teams,
                 "NAME=TEAM: a name of the file and the team that it is; "
                 "NAME= for a new team")
    ->take_all()
    ->expected(1)
    ->allow_extra_args(false);
  add_reading(*command, args);
  allow_rules_file(*command);
  add_common(*command, args);
  add_report_output(*command, args);
  command->callback([&args, &chosen] {
    chosen = [&args] {
      auto options = resolve(args);
      return options && parse_rules(args) && parse_reading(args)
               ? import_season({*options, args.pace}, args.file, args.choice, args.preview)
               : 1;
    };
  });
}

void add_undo_import(CLI::App& season, league_arguments& args, chosen_command& chosen) {
  auto* command = season.add_subcommand("undo-import", "Take an import back as a whole");
  command->add_option("LEAGUE", args.choice.league, "Key of the league")->required();
  command->add_option("SEASON", args.choice.season, "Key of the season")->required();
  command->add_option("IMPORT", args.id, "Which import (default: the newest)");
  on_chosen(*command, args, chosen, [&args](const common_options& options) {
    return undo_import(options, args.choice.league, args.choice.season, args.id);
  });
}

/// The file of the pyramid is the node's configuration as well, unless there is another one.
int play_simulation(league_arguments& args) {
  std::optional<pyramid_configuration> pyramid;
  if (!args.pyramid_file.empty()) {
    auto read = read_pyramid(args.pyramid_file);
    if (!read)
      return fail(read.error());
    pyramid = std::move(*read);
    if (args.config_file.empty())
      args.config_file = args.pyramid_file;
  }
  auto options = resolve(args);
  if (!options)
    return 1;
  return pyramid ? simulate_pyramid({*options, args.pace}, *pyramid, args.simulated)
                 : simulate_seasons({*options, args.pace}, args.simulated);
}

void add_simulate(CLI::App& season, league_arguments& args, chosen_command& chosen) {
  auto* simulate = season.add_subcommand("simulate", "Play seasons that are drawn from a seed");
  auto* league = simulate->add_option_group("league", "Who plays");
  league->add_option("--teams", args.simulated.teams, "A league of 2 to 64 drawn teams")
    ->check(CLI::Range(2, 64));
  league->add_option("--pyramid", args.pyramid_file,
                     "The leagues of a configuration, as config/england.conf");
  league->require_option(1);
  simulate->add_option("--seasons", args.simulated.seasons, "1 to 1000, one after another")
    ->check(CLI::Range(1, 1000));
  simulate
    ->add_option("--model", args.simulated.model,
                 "1 draws the seasons of version 0.1.0; what was begun keeps its model")
    ->check(CLI::Range(1U, touchline::league::newest_model));
  simulate->add_option("--seed", args.simulated.seed, "The same seed, the same seasons")
    ->check(CLI::Validator{[](const std::string& text) {
                             return text.starts_with('-') ? "a seed is a whole number from 0"
                                                          : std::string{};
                           },
                           ""});
  add_common(*simulate, args);
  add_output(*simulate, args);
  add_pace(*simulate, args);
  simulate->callback([&args, &chosen] { chosen = [&args] { return play_simulation(args); }; });
}

} // namespace

void add_season_commands(CLI::App& app, league_arguments& args, chosen_command& chosen) {
  add_run(app, args, chosen);
  auto* season = app.add_subcommand("season", "Import, replay or simulate seasons");
  season->require_subcommand(1);
  add_replay(*season, args, chosen);
  add_import(*season, args, chosen);
  add_undo_import(*season, args, chosen);
  add_simulate(*season, args, chosen);
}

} // namespace touchline::nodes
