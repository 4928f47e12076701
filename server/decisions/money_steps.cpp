// What a team decision does to fees and balances.
#include "actors/league/club_manager/club_manager.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/team_charges.hpp"
#include "league/files/formats/currency.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/league/money/treasury.hpp"
#include "server/decisions/decision_draft.hpp"

#include <algorithm>
#include <chrono>
#include <ranges>

namespace touchline::server {

namespace {

/// The fees of one team that a preview offers to reduce.
constexpr int max_offered_fees = 12;

/// Amounts by currency.
using money_sums = std::map<std::string, int64_t>;

uint64_t chosen_reduction(const decision_draft& draft, const leaving_team& team,
                          const actors::team_charge& fee) {
  for (const auto& x : draft.asked.reductions())
    if (x.entry() == fee.entry && x.team() == team.entry.team())
      return x.minor_units();
  return fee.entry == team.entry_fee ? static_cast<uint64_t>(fee.amount) : 0;
}

std::optional<refusal> offer_fee(decision_draft& draft, const leaving_team& team,
                                 const actors::team_charge& fee, money_sums& credited) {
  const auto reduction = chosen_reduction(draft, team, fee);
  const auto amount = [&fee](auto minor_units) {
    return league::currency_phrase(static_cast<int64_t>(minor_units), fee.currency);
  };
  if (std::cmp_greater(reduction, fee.amount))
    return refusal{INVALID_ARGUMENT,
                   phrase("decision.reduction-too-large",
                          "You can give back at most {amount} of \"{title}\".",
                          {{"amount", amount(fee.amount)}, {"title", fee.title}})};
  auto& offered = *draft.reply.add_fees();
  offered.set_entry(fee.entry);
  offered.set_team(team.entry.team());
  offered.set_title(fee.title);
  offered.mutable_amount()->set_currency(fee.currency);
  offered.mutable_amount()->set_minor_units(fee.amount);
  offered.set_unpaid(static_cast<uint64_t>(fee.unpaid));
  offered.set_reduction(reduction);
  if (reduction == 0)
    return std::nullopt;
  credited[fee.currency] += static_cast<int64_t>(reduction);
  auto& step = *draft.add_step().mutable_credit();
  step.set_entry(fee.entry);
  step.set_team(team.entry.team());
  step.mutable_amount()->set_currency(fee.currency);
  step.mutable_amount()->set_minor_units(static_cast<int64_t>(reduction));
  draft.note(
    decision_note::MONEY,
    phrase("decision.credit-note", "{team} get a credit note of {amount} for \"{title}\".",
           {{"team", team.entry.name()}, {"amount", amount(reduction)}, {"title", fee.title}}));
  return std::nullopt;
}

std::optional<refusal> offer_fees(decision_draft& draft, const leaving_team& team,
                                  const std::vector<actors::team_charge>& charges,
                                  const std::string& oldest_date, money_sums& credited) {
  int offered = 0;
  for (const auto& x : std::views::reverse(charges)) {
    const auto is_offered = draft.only_cup && team.entry_fee != 0
                              ? x.entry == team.entry_fee
                              : x.entry == team.entry_fee || x.unpaid > 0 || x.date > oldest_date;
    if (x.kind != MoneyEntry::FEE || !is_offered)
      continue;
    if (++offered > max_offered_fees && x.entry != team.entry_fee)
      continue;
    if (auto wrong = offer_fee(draft, team, x, credited))
      return wrong;
  }
  if (offered > max_offered_fees)
    draft.note(decision_note::MONEY,
               phrase("decision.older-fees",
                      "{team} have older fees as well. You can reduce those under Money.",
                      {{"team", team.entry.name()}}));
  return std::nullopt;
}

/// The teams with the clubs and mergers that they would have after the decision.
tl::expected<LeagueTeamList, refusal> directory_after(decision_draft& draft, LeagueTeamList teams) {
  ClubDirectoryGet question;
  *question.mutable_directory() = std::move(teams);
  return draft.league.apply<actors::club_manager>(draft.pyramid(), question);
}

/// Says what the account of a team will owe. Returns whether that is anything.
bool note_balance(decision_draft& draft, const Treasury& records,
                  const actors::club_accounts& accounts, const ClubBalance& account,
                  money_sums credited) {
  auto owes = false;
  for (const auto& currency : actors::currencies_of(records)) {
    const auto statement = accounts.statement(account, currency, {});
    const auto balance = statement.club().balance() - credited[currency];
    owes = owes || balance > 0;
    const phrase_parameter name{"name", account.name()};
    const phrase_parameter amount{"amount", league::currency_phrase(std::abs(balance), currency)};
    if (balance > 0)
      draft.note(decision_note::MONEY,
                 phrase("decision.will-owe", "{name} will owe {amount}.", {name, amount}));
    else if (balance < 0)
      draft.note(decision_note::MONEY,
                 phrase("decision.will-be-in-credit",
                        "{name} will be {amount} in credit. If you pay that back, record a refund "
                        "under Money.",
                        {name, amount}));
    else if (!statement.lines().empty())
      draft.note(decision_note::MONEY,
                 phrase("decision.will-owe-nothing", "{name} will owe nothing.", {name}));
  }
  return owes;
}

void pass_balance_on(decision_draft& draft, const leaving_team& team, Treasury& records) {
  auto& step = *draft.add_step().mutable_balance();
  step.set_team(team.entry.team());
  step.set_to_team(team.into->team());
  for (auto& x : *records.mutable_teams())
    if (x.team() == step.team()) {
      x.set_merged_into(step.to_team());
      x.set_absorbed(true);
      draft.note(decision_note::MONEY,
                 phrase("decision.balance-passes",
                        "The fees, fines and payments of {team} move to the account of {other}.",
                        {{"team", team.entry.name()}, {"other", team.into->name()}}));
    }
}

} // namespace

tl::expected<bool, refusal> plan_money(decision_draft& draft) {
  auto& query = draft.query.current;
  TreasuryGet get_records;
  get_records.set_pyramid(draft.pyramid());
  auto records = query.ask(get_records);
  TeamDirectoryGet get_teams;
  get_teams.set_pyramid(draft.pyramid());
  const auto teams = query.ask(get_teams);
  if (!records || !teams)
    return tl::unexpected{records ? teams.error() : records.error()};
  ClubDirectoryGet get_clubs;
  get_clubs.set_pyramid(draft.pyramid());
  *get_clubs.mutable_directory() = *teams;
  const auto before = query.ask(get_clubs);
  const auto after = directory_after(draft, *teams);
  if (!before || !after)
    return tl::unexpected{before ? after.error() : before.error()};

  constexpr std::chrono::milliseconds year = std::chrono::days{365};
  const auto oldest_date = actors::local_date(query.now_ms() - year.count(), teams->time_zone());
  auto charges = actors::charges_by_team(*records, *before);
  std::map<std::string, money_sums> credited;
  for (const auto& team : draft.leaving) {
    const auto& key = team.entry.team();
    if (auto wrong = offer_fees(draft, team, charges[key], oldest_date, credited[key]))
      return tl::unexpected{*wrong};
    if (team.into)
      pass_balance_on(draft, team, *records);
  }
  for (const auto& x : draft.asked.reductions())
    if (x.minor_units() > 0 && std::ranges::none_of(draft.reply.fees(), [&x](const auto& fee) {
          return fee.entry() == x.entry() && fee.team() == x.team();
        }))
      return refuse(CONFLICT, phrase("decision.fee-has-changed",
                                     "One of the fees can no longer be reduced. Reload the page."));

  const actors::club_accounts accounts{*records, *after};
  // In the order of the accounts.
  std::map<const ClubBalance*, money_sums> touched;
  for (const auto& [key, sums] : credited) {
    auto& total = touched[accounts.find(key)];
    for (const auto& [currency, amount] : sums)
      total[currency] += amount;
  }
  for (const auto& x : after->teams())
    if (!x.club().empty() && x.club() == draft.asked.to_club())
      touched.try_emplace(accounts.find(x.team()));
  touched.erase(nullptr);
  auto owes = false;
  for (const auto& [account, sums] : touched)
    owes = note_balance(draft, *records, accounts, *account, sums) || owes;
  return owes;
}

} // namespace touchline::server
