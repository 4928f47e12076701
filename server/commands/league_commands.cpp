#include "server/commands/league_commands.hpp"

#include "nodes/command_line/application_commands.hpp"
#include "nodes/command_line/help_layout.hpp"
#include "server/commands/demo_command.hpp"
#include "server/commands/fixtures_command.hpp"
#include "server/commands/forecast_command.hpp"
#include "server/commands/league_command_line.hpp"
#include "server/commands/person_commands.hpp"
#include "server/settings/league_settings.hpp"

namespace touchline::nodes {

namespace {

class league_commands final : public application_commands {
public:
  program_details details() const override {
    return {.title = "Touchline",
            .description = "Touchline runs football leagues: fixtures, results, tables and squads.",
            .cluster_name = "league",
            .is_packaged = true};
  }

  std::shared_ptr<void> add(CLI::App& app, chosen_command& chosen) const override {
    auto args = std::make_shared<league_arguments>();
    // A command joins the group that `app` has when the command is added.
    app.group(help_groups::try_it);
    add_demo_command(app, chosen);
    app.group("Run a league");
    add_season_commands(app, *args, chosen);
    app.get_subcommand("run")->group(help_groups::try_it);
    add_fixtures_command(app, chosen);
    add_forecast_commands(app, *args, chosen);
    add_export_command(app, *args, chosen);
    add_person_commands(app, *args, chosen);
    app.group(help_groups::inspect);
    add_audit_command(app, *args, chosen);
    return args;
  }

  void adapt(CLI::App& app, arguments& args) const override {
    for (const auto* name : {"create", "update"}) {
      auto* command = app.get_subcommand("account")->get_subcommand(name);
      auto add_list = [&](const char* option, const char* field, const char* help) {
        command->add_option(option, args.account.lists[field], help)
          ->take_all()
          ->expected(1)
          ->allow_extra_args(false);
      };
      add_list("--team", "teams", "Key of a team that the account manages (repeatable)");
      add_list("--sponsor", "sponsors",
               "Key of a sponsor that the account represents (repeatable)");
    }
    use_league_help(app);
  }
};

} // namespace

} // namespace touchline::nodes

void touchline::add_commands(application& app) {
  nodes::add_settings(app);
  app.extend<nodes::application_commands>(std::make_shared<nodes::league_commands>());
}
