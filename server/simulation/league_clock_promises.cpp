#include "server/simulation/league_clock_promises.hpp"

#include "actors/league/mail_manager/mail_limits.hpp"
#include "messages/league/administration/league_deletion.hpp"
#include "messages/league/administration/mail.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/runtime/accounts.hpp"

#include <array>
#include <optional>

namespace touchline::server {

namespace {

/// The deletion of the first is requested with a right clock, that of the second with a wrong one.
constexpr std::array clock_leagues{"town", "village"};

void require_ok(simulated::clock_client& client, const answer& x) {
  if (!x.ok())
    client.cluster().report("The command " + x.id + " was refused: " + x.text);
}

void request_deletion(simulated::clock_client& client, const std::string& league) {
  PyramidDelete request;
  request.set_pyramid(league);
  request.set_confirm(league);
  require_ok(client, client.ask(request));
}

void check_grace_periods(simulated::clock_client& client) {
  for (const std::string league : clock_leagues) {
    DeletionAdvance advance;
    advance.set_pyramid(league);
    advance.set_completed(GRACE_PERIOD);
    LeagueDeletion after;
    if (const auto reply = client.ask(advance);
        reply.ok() && after.ParseFromString(reply.body) && after.stage() != GRACE_PERIOD)
      client.cluster().report("A wrong clock ended the grace period of " + league + '.');
  }
}

void invite_by_email(simulated::clock_client& client) {
  const auto name = client.new_name();
  AccountCreate account;
  account.set_account("town/" + name);
  account.set_name(name);
  account.set_role(VIEWER);
  account.set_mail(name + "@example.org");
  require_ok(client, client.ask(account));
}

/// Takes the next email that is due, and reports `outcome`. False if none is due.
bool try_email(simulated::clock_client& client, MailOutcome outcome) {
  MailTake take;
  take.set_pyramid("town");
  const auto reply = client.ask(take);
  MailLetter email;
  if (!reply.ok() || !email.ParseFromString(reply.body))
    return false;
  MailReport report;
  report.set_pyramid("town");
  report.set_letter(email.letter());
  report.set_attempts(email.attempts());
  report.set_outcome(outcome);
  report.set_reason("The mailbox is busy.");
  require_ok(client, client.ask(report));
  return true;
}

void prepare_leagues(simulated::clock_client& client) {
  for (const std::string league : clock_leagues) {
    TeamCreate team;
    team.set_league(league + ".1");
    team.set_team("rovers");
    team.set_name("Rovers");
    require_ok(client, client.ask(team));
  }
  request_deletion(client, clock_leagues[0]);
  invite_by_email(client);
}

void use_wrong_clock(simulated::clock_client& client) {
  request_deletion(client, clock_leagues[1]);
  invite_by_email(client);
  try_email(client, PUT_OFF);
  check_grace_periods(client);
}

void check_after_correction(simulated::clock_client& client) {
  check_grace_periods(client);
  invite_by_email(client);
  MailGet question;
  question.set_pyramid("town");
  Mail queue;
  // An email that was put off twice waits for twice the first pause.
  const auto end_us
    = client.cluster().now_us() + (3 * actors::first_mail_pause_ms * simulated::millisecond);
  do {
    client.cluster().run_for(simulated::second);
    while (try_email(client, DELIVERED)) {
    }
    queue.ParseFromString(client.ask(question).body);
  } while (queue.waiting() > 0 && client.cluster().now_us() < end_us);
  if (queue.waiting() > 0 || queue.failed_size() > 0 || queue.delivered() == 0)
    client.cluster().report("Emails are parked or have failed after the clocks were corrected: "
                            + queue.ShortDebugString());
}

} // namespace

simulated::clock_promises league_clock_promises() {
  return {prepare_leagues, use_wrong_clock, check_after_correction};
}

} // namespace touchline::server
