// The treasury of the league "sun" with its teams, without actors. The league "moon" is there for
// teams to move to.
#pragma once

#include "actors/league/revisions.hpp"
#include "actors/league/team_manager/team.hpp"
#include "actors/league/treasury/bookkeeper.hpp"
#include "actors/league/treasury/charges_and_payments.hpp"
#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/treasury.hpp"
#include "server/history/audit/treasury_audit.hpp"
#include "tests/support/actors/lone_context.hpp"

#include <fmt/format.h>

#include <map>
#include <string>
#include <vector>

namespace touchline::testing {

inline Money in_sterling(int64_t amount) {
  Money out;
  out.set_currency("GBP");
  out.set_minor_units(amount);
  return out;
}

/// Ash and Elm form a club, and Bay has none. Each step checks that the accounts add up.
class lone_treasury {
public:
  uint32_t revision = UINT32_MAX;
  /// The number of days since 1 January 2027.
  int64_t day = 0;

  lone_treasury() {
    for (const std::string team : {"ash", "elm", "bay"}) {
      teams_[team].mutable_details()->set_team(team);
      auto& listed = *directory_.add_teams();
      listed.set_team(team);
      listed.set_club(team == "bay" ? "" : "ashford");
    }
  }

  const Treasury& records(const std::string& league = "sun") {
    return treasuries_[league].records();
  }

  /// A fine with a cause comes from the match desk, and any other from an administrator. Returns
  /// the text of the team's refusal, if any.
  std::string send(const TeamFine& fine) {
    auto head = head_to("team/sun/" + fine.team());
    head.from = fine.has_cause() ? "match-desk/sun.1/2026-27" : "";
    const auto made = actors::team::decide(teams_[fine.team()], fine, head);
    if (!made)
      return made.error().text.text();
    follow(fine.team(), *made);
    audit();
    return {};
  }

  void undo_from_history(TeamFine fine) {
    fine.set_revision(actors::ledger_revision(teams_[fine.team()].details()));
    BOOST_TEST_REQUIRE(send(fine) == "");
  }

  template <class Message>
  void tell(const Message& message) {
    deliver("sun", message);
    audit();
  }

  void reverse(uint32_t entry) {
    MoneyReverse message;
    message.set_entry(entry);
    tell(message);
  }

  void merge(const std::string& duplicate, const std::string& team) {
    MoneyMerge message;
    message.set_duplicate(duplicate);
    message.set_team(team);
    tell(message);
  }

  void decide_proposal(uint32_t number, bool is_approved) {
    FineDecide message;
    is_approved ? message.add_issue(number) : message.add_dismiss(number);
    tell(message);
  }

  void move_to_moon(const std::string& team) {
    teams_[team].mutable_carried()->set_to_league("moon.1");
    teams_[team].mutable_carried()->set_to_team(team);
    LedgerReport report;
    report.set_team(team);
    report.set_to_league("moon.1");
    report.set_to_team(team);
    tell(report);
  }

  void charge(const std::vector<std::string>& teams, int64_t amount, const std::string& due = {}) {
    ChargeCreate command;
    command.mutable_teams()->Assign(teams.begin(), teams.end());
    *command.mutable_amount() = in_sterling(amount);
    command.set_due(due);
    run(command, actors::enter_charge);
  }

  void pay(const std::string& team, int64_t amount, MoneyEntry::Kind kind = MoneyEntry::PAYMENT) {
    PaymentRecord command;
    auto& item = *command.add_payments();
    item.set_team(team);
    item.set_kind(kind);
    *item.mutable_amount() = in_sterling(amount);
    run(command, actors::enter_payments);
  }

  void write_off(const std::string& team, int64_t amount) {
    pay(team, amount, MoneyEntry::WRITE_OFF);
  }

  ClubStatement statement(const std::string& team, const std::string& league = "sun") {
    const actors::club_accounts accounts{records(league), directory_};
    return accounts.statement(*accounts.find(team), "GBP", "2027-01-20");
  }

  int64_t owes(const std::string& team) { return statement(team).club().balance(); }

  /// Everything about a league's accounts but the audit trail.
  std::string reads(const std::string& league = "sun") {
    std::string out;
    for (const auto* team : {"ash", "bay"}) {
      const auto account = statement(team, league);
      out += shown(account.club()) + '\n';
      for (const auto& line : account.lines())
        if (actors::is_in_force(line.entry()) && (line.unpaid() > 0 || league == "sun"))
          out += fmt::format("{} unpaid {}\n", shown(line.entry()), line.unpaid());
    }
    for (const auto& proposal : records(league).proposed())
      out += shown(proposal) + '\n';
    return out;
  }

private:
  header head_to(const std::string& address) const {
    constexpr int64_t new_year_ms = 1'798'761'600'000;
    header head;
    head.to = address;
    head.time_ms = new_year_ms + (day * 86'400'000);
    head.revision = revision;
    return head;
  }

  template <class Command, class Function>
  void run(const Command& command, Function enter) {
    const auto head = head_to("treasury/sun");
    actors::bookkeeper books{treasuries_["sun"], head};
    books.enrol_all(directory_);
    BOOST_TEST_REQUIRE(enter(command, {books.records(), directory_}, books).has_value());
    follow("sun", books.finish().value());
    audit();
  }

  template <class Message>
  void deliver(const std::string& league, const Message& message) {
    const auto made
      = actors::treasury::decide(treasuries_[league], message, head_to("treasury/" + league));
    BOOST_TEST_REQUIRE(made.has_value());
    follow(league, *made);
  }

  void follow(const std::string& league, const decision<actors::TreasuryEvent>& made) {
    for (const auto& event : made.events)
      actors::treasury::apply(treasuries_[league], event);
    for (const auto& post : sent<LedgerPost>(made))
      follow(post.team(),
             actors::team::decide(teams_[post.team()], post, head_to("team/sun/" + post.team()))
               .value());
    for (const auto& carry : sent<MoneyCarry>(made))
      deliver(carry.pyramid(), carry);
  }

  void follow(const std::string& team, const decision<actors::TeamEvent>& made) {
    for (const auto& event : made.events)
      actors::team::apply(teams_[team], event);
    for (const auto& report : sent<LedgerReport>(made))
      deliver("sun", report);
  }

  void audit() {
    std::map<std::string, TeamDetails> ledgers;
    for (const auto& [key, team] : teams_)
      ledgers[key] = team.details();
    std::vector<std::string> problems;
    server::audit_treasury(
      records(), ledgers, [](const auto&) { return false; }, problems);
    BOOST_TEST_REQUIRE((problems.empty() ? "" : problems.front()) == "");
  }

  LeagueTeamList directory_;
  std::map<std::string, actors::TreasuryState> treasuries_;
  std::map<std::string, actors::TeamState> teams_;
};

} // namespace touchline::testing
