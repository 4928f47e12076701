#include "server/money/league_money.hpp"

#include "actors/league/compatibility/old_decimals.hpp"
#include "server/shared/formats/entry_text.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>

namespace touchline::server {

namespace {

bool has_unopened_teams(const league_money& money) {
  std::set<std::string_view> opened;
  for (const auto& x : money.records.teams())
    if (x.reported())
      opened.insert(x.team());
  return std::ranges::any_of(money.directory.teams(), [&opened](const DirectoryTeam& x) {
    return !opened.contains(x.team());
  });
}

void add_movement(MoneyEntry::Kind kind, int64_t amount, MoneySummary::Totals& to) {
  switch (kind) {
    case MoneyEntry::FEE:
      return to.set_fees(to.fees() + amount);
    case MoneyEntry::FINE:
      return to.set_fines(to.fines() + amount);
    case MoneyEntry::PAYMENT:
    case MoneyEntry::CREDIT_MOVED:
      return to.set_payments(to.payments() + amount);
    case MoneyEntry::REFUND:
      return to.set_refunds(to.refunds() + amount);
    case MoneyEntry::WRITE_OFF:
      return to.set_write_offs(to.write_offs() + amount);
    default:
      return to.set_carried(to.carried() + amount);
  }
}

/// Completes a document whose teams are no longer all in one club.
void add_other_parts(const Treasury& records, const ClubBalance& account,
                     const actors::club_accounts& accounts, bool is_for_treasurer,
                     ClubStatement::Line& line) {
  const auto* whole = actors::find_entry(records, line.entry().entry());
  if (!whole || whole->parts_size() == line.entry().parts_size() || whole->document().empty())
    return;
  const auto& addressee = whole->heading().club();
  if (!is_for_treasurer && (addressee.empty() || addressee != actors::club_key_of(account))) {
    line.set_is_extract(true);
    return;
  }
  for (const auto& part : whole->parts())
    if (accounts.find(part.team()) != &account)
      if (auto& other = *line.add_other_parts() = part; other.name().empty())
        other.set_name(accounts.name_of(part.team()));
}

void separate_closed_lines(ClubStatement& statement) {
  google::protobuf::RepeatedPtrField<ClubStatement::Line> open;
  for (auto& line : *statement.mutable_lines()) {
    if (line.entry().date() > statement.closed_until()) {
      *open.Add() = std::move(line);
      continue;
    }
    statement.set_opening(line.balance());
    line.clear_balance();
    *statement.add_earlier() = std::move(line);
  }
  statement.mutable_lines()->Swap(&open);
}

} // namespace

ClubBalances list_balances(const league_money& money) {
  const actors::club_accounts accounts{money.records, money.directory};
  ClubBalances out;
  out.set_currency(money.currency);
  for (const auto& currency : actors::currencies_of(money.records))
    out.add_currencies(currency);
  for (const auto& currency : actors::currencies_to_check(money.records))
    out.add_currencies_to_check(currency);
  out.set_date(money.today);
  *out.mutable_settings() = actors::money_settings_of(money.records);
  out.set_needs_opening(has_unopened_teams(money));
  *out.mutable_closed_years() = money.records.closed_years();
  for (const auto& x : accounts.statements(money.currency, money.today))
    if (!x.lines().empty() || x.opening() != 0
        || !std::ranges::all_of(x.club().teams(), &DirectoryTeam::left))
      *out.add_clubs() = x.club();
  const auto order = [](const ClubBalance* x) {
    const bool is_overdue = x->overdue() > 0;
    return std::tuple{!is_overdue, is_overdue ? std::string_view{x->due()} : std::string_view{},
                      -x->balance(), std::string_view{x->name()}};
  };
  std::stable_sort(out.mutable_clubs()->pointer_begin(), out.mutable_clubs()->pointer_end(),
                   [&order](const auto* a, const auto* b) { return order(a) < order(b); });
  for (const auto& x : money.records.proposed()) {
    if (x.dismissed())
      continue;
    auto& proposal = *out.add_proposed();
    proposal.set_fine(x.fine());
    proposal.set_name(accounts.name_of(x.terms().team()));
    *proposal.mutable_amount() = x.terms().amount();
    set_translatable_text(proposal, offence_text(x.terms().cause(), accounts));
  }
  return out;
}

std::optional<ClubStatement> club_statement(const league_money& money, const StatementGet& request,
                                            bool is_for_treasurer) {
  const actors::club_accounts accounts{money.records, money.directory};
  const auto* account = accounts.find(request.team());
  if (!account)
    return std::nullopt;
  auto out = accounts.statement(*account, money.currency, money.today);
  for (const auto& currency : actors::currencies_of(money.records))
    out.add_currencies(currency);
  std::map<uint32_t, uint32_t> batch_sizes;
  for (const auto& x : money.records.entries())
    if (is_for_treasurer && x.batch() != 0 && actors::is_in_force(x))
      ++batch_sizes[x.batch()];
  std::set<uint32_t> letterheads;
  for (auto& line : *out.mutable_lines()) {
    set_translatable_text(line, money_entry_text(line.entry(), money.records, accounts));
    add_other_parts(money.records, *account, accounts, is_for_treasurer, line);
    line.set_batch_size(batch_sizes[line.entry().batch()]);
    letterheads.insert(line.entry().heading().letterhead());
  }
  for (const auto& x : money.records.letterheads())
    if (letterheads.contains(x.letterhead()))
      *out.add_letterheads() = x;
  if (!request.all_years())
    separate_closed_lines(out);
  return out;
}

MoneySummary summarise_money(const league_money& money, const money_period& period) {
  auto statements
    = actors::club_accounts{money.records, money.directory}.statements(money.currency, money.today);
  std::ranges::stable_sort(
    statements, {}, [](const ClubStatement& x) { return std::string_view{x.club().name()}; });
  MoneySummary out;
  out.set_currency(money.currency);
  auto& total = *out.mutable_total();
  std::map<std::string, int64_t> fees;
  for (const auto& statement : statements) {
    MoneySummary::Totals club;
    for (auto* to : {&club, &total}) {
      to->set_opening(to->opening() + statement.opening());
      to->set_closing(to->closing() + statement.opening());
    }
    bool has_entries = false;
    for (const auto& line : statement.lines()) {
      const auto& entry = line.entry();
      if (period.has_ended_before(entry.date()))
        break;
      has_entries = entry.date() >= period.from;
      for (auto* to : {&club, &total}) {
        to->set_closing(to->closing() + line.amount());
        if (has_entries)
          add_movement(entry.kind(), line.amount(), *to);
        else
          to->set_opening(to->opening() + line.amount());
      }
      if (has_entries && entry.kind() == MoneyEntry::FEE)
        fees[original_entry(entry, money.records).title()] += line.amount();
    }
    club.set_name(statement.club().name());
    if (has_entries || club.opening() != 0)
      *out.add_clubs() = std::move(club);
  }
  for (const auto& [title, amount] : fees) {
    auto& fee = *out.add_fees();
    fee.set_name(title);
    fee.set_fees(amount);
  }
  return out;
}

} // namespace touchline::server
