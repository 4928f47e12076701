#include "server/program/league_commands.hpp"

#include "nodes/command_line/commands/simulation_command.hpp"
#include "nodes/command_line/help_layout.hpp"
#include "nodes/configuration/program_extension.hpp"
#include "server/alerts/alert_mailer.hpp"
#include "server/alerts/alerts_command.hpp"
#include "server/demo/demo_command.hpp"
#include "server/exports/event_export.hpp"
#include "server/forecasts/forecast_command.hpp"
#include "server/history/audit/audit_command.hpp"
#include "server/people/requests/person_commands.hpp"
#include "server/program/league_effects.hpp"
#include "server/program/league_help.hpp"
#include "server/seasons/schedules/fixtures_command.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "server/simulation/commands/season_command_line.hpp"
#include "server/simulation/league_workload.hpp"

namespace touchline::server {

namespace {

class league_program final : public nodes::program_extension {
public:
  nodes::program_details details() const override {
    return {.title = "Touchline",
            .description = "Touchline runs football leagues: fixtures, results, tables and squads.",
            .cluster_name = "league",
            .is_packaged = true};
  }

  std::shared_ptr<void> add_commands(CLI::App& app, nodes::chosen_command& chosen) const override {
    auto args = std::make_shared<league_arguments>();
    // A command joins the group that `app` has when the command is added.
    app.group(nodes::help_groups::try_it);
    add_demo_command(app, chosen);
    app.group("Run a league");
    add_season_commands(app, *args, chosen);
    app.get_subcommand("run")->group(nodes::help_groups::try_it);
    add_fixtures_command(app, chosen);
    add_forecast_commands(app, *args, chosen);
    add_export_command(app, *args, chosen);
    add_person_commands(app, *args, chosen);
    app.group(nodes::help_groups::inspect);
    add_audit_command(app, *args, chosen);
    add_alerts_command(app, *args, chosen);
    app.group(nodes::help_groups::try_it);
    simulated::add_simulate_cluster(app, chosen, league_scenario());
    return args;
  }

  void adapt_commands(CLI::App& app, nodes::arguments& args) const override {
    for (const auto* name : {"create", "update"}) {
      auto* command = app.get_subcommand("account")->get_subcommand(name);
      auto add_list = [&](const char* option, const char* field, const char* help) {
        command->add_option(option, args.account.lists[field], help)
          ->take_all()
          ->expected(1)
          ->allow_extra_args(false);
      };
      add_list("--team", "teams", "Key of a team that the account manages (repeatable)");
      add_list("--duty", "duties",
               "A committee role: treasurer or secretary:COMPETITION (repeatable)");
      add_list("--sponsor", "sponsors",
               "Key of a sponsor that the account represents (repeatable)");
    }
    use_league_help(app);
  }

  std::vector<std::string> sections() const override {
    return {"hosting", "mail", "push", "pyramid"};
  }

  std::any read_settings(nodes::settings_file& file, nodes::settings_section& node) const override {
    return read_league_settings(file, node);
  }

  std::vector<nodes::section_summary> check_settings(
    nodes::settings_file& file, const nodes::configuration& config) const override {
    return check_league_settings(file, config);
  }

  nodes::named_files files(const nodes::configuration& config) const override {
    const auto& mail = league_settings_of(config).mail;
    if (!mail)
      return {};
    return {{"mail.password-file", mail->password_file}, {"mail.ca", mail->ca}};
  }

  std::string data_role() const override { return "league"; }

  std::shared_ptr<nodes::server_observer> observe_server(const nodes::configuration& config,
                                                         uint32_t id) const override {
    return operator_alerts::start_alert_mailer(config, id);
  }

  /// Email is always on, so that the sandbox can list it.
  nodes::sandbox_additions add_to_sandbox(
    const nodes::sandbox_addresses& addresses) const override {
    caf::settings values;
    caf::put(values, "mail.server", addresses.mail_host);
    caf::put(values, "mail.port", int64_t{addresses.mail_port});
    caf::put(values, "mail.tls", "none");
    caf::put(values, "mail.address", addresses.page);
    caf::put(values, "mail.from", "league@sandbox.invalid");
    return {std::move(values),
            {"mail.from", "mail.name", "mail.sender-domains", "mail.alerts", "mail.limits",
             "hosting", "push", "touchline.league-rules", "touchline.sponsors"}};
  }

  std::shared_ptr<nodes::node_services> start_services(
    const nodes::configuration& config, const nodes::task_host& host) const override {
    return start_league_effects(config, host);
  }
};

} // namespace

} // namespace touchline::server

void touchline::add_commands(application& app) {
  app.extend<nodes::program_extension>(std::make_shared<server::league_program>());
}
