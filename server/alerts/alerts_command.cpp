#include "server/alerts/alerts_command.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/command_line/command_line.hpp"
#include "nodes/command_line/setup/installed_file.hpp"
#include "server/alerts/alert_email.hpp"
#include "server/shared/email/smtp_connection.hpp"
#include "server/shared/settings/league_settings.hpp"

#include <iostream>

namespace touchline::server {

namespace {

int send_test_alert(std::filesystem::path file) {
  if (file.empty())
    file = nodes::fallback_configuration();
  const auto config = nodes::read_configuration(file);
  if (!config)
    return nodes::fail(config.error());
  const auto& settings = league_settings_of(*config).mail;
  if (!settings || !settings->alerts)
    return nodes::fail("Alert emails are not set up. Set mail.alerts.to to your email address; see "
                       "operator/alerts.md in the manual.");
  mail::smtp_connection connection{*settings, [] { return false; }};
  const auto result = connection.send(operator_alerts::test_email(
    *settings, operator_alerts::server_name(0), actors::system_clock().now_ms()));
  if (result.outcome != DELIVERED)
    return nodes::fail(result.reason + (result.reason.ends_with('.') ? "" : ".")
                       + " Check the mail settings.");
  std::cout << "The mail server accepted a test email for " << settings->alerts->to
            << ". Check that it arrives.\n";
  return 0;
}

} // namespace

void add_alerts_command(CLI::App& app, nodes::arguments& args, nodes::chosen_command& chosen) {
  auto* alerts = app.add_subcommand("alerts", "Test the emails that report a server's problems");
  alerts->require_subcommand(1);
  auto* test = alerts->add_subcommand("test", "Send a test email to the address in mail.alerts.to");
  test->footer(
    "The server need not be running. A running server uses changed settings only after a restart.");
  test->add_option("--config", args.config_file, "Configuration file (default: the service's)")
    ->type_name("FILE");
  test->callback(
    [&args, &chosen] { chosen = [&args] { return send_test_alert(args.config_file); }; });
}

} // namespace touchline::server
