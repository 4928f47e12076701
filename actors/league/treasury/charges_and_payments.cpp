#include "actors/league/treasury/charges_and_payments.hpp"

#include "actors/league/treasury/money_checks.hpp"
#include "actors/league/treasury/write_offs.hpp"
#include "league/files/formats/currency.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

namespace {

/// The teams of the divisions. A tournament has only guests.
std::set<std::string> chargeable_teams(const club_accounts& accounts) {
  std::set<std::string> members;
  std::set<std::string> guests;
  for (const auto& account : accounts.all())
    for (const auto& team : account.teams())
      if (!team.left())
        (team.guest() ? guests : members).insert(team.team());
  return members.empty() ? guests : members;
}

/// Payments less refunds, by account and currency.
using paid_totals = std::map<std::pair<const ClubBalance*, std::string>, int64_t>;

void add_paid(const MoneyEntry& entry, const club_accounts& accounts, paid_totals& paid) {
  if (entry.kind() == MoneyEntry::PAYMENT || entry.kind() == MoneyEntry::REFUND)
    for (const auto& part : entry.parts())
      paid[{accounts.find(part.team()), entry.currency()}] -= part.amount();
}

std::optional<phrase> check_against_balance(const PaymentRecord::Item& item,
                                            const ClubBalance& account, int64_t paid,
                                            const bookkeeper& books) {
  const auto& currency = item.amount().currency();
  int64_t owed = 0;
  for (const auto& team : account.teams())
    owed += books.balance(team.team(), currency);
  const auto most
    = std::max<int64_t>(0, item.kind() == MoneyEntry::REFUND ? std::max(paid, -owed) : owed);
  if (item.amount().minor_units() <= most)
    return std::nullopt;
  const phrase_parameter club{"club", account.name()};
  const phrase_parameter amount{"amount", league::currency_phrase(most, currency)};
  if (item.kind() == MoneyEntry::REFUND)
    return phrase("money.refund-too-large", "You can refund at most {amount} to {club}.",
                  {amount, club});
  if (item.kind() == MoneyEntry::WRITE_OFF)
    return phrase("money.write-off-too-large",
                  "You can write off at most {amount}, which is what {club} owe.", {amount, club});
  return std::nullopt;
}

/// Brings the named team's balance towards 0, then the others'. The named team gets any remainder.
MoneyEntry divided_payment(const PaymentRecord::Item& item, const ClubBalance& account,
                           const bookkeeper& books) {
  MoneyEntry entry;
  entry.set_kind(item.kind() == MoneyEntry::KIND_UNSPECIFIED ? MoneyEntry::PAYMENT : item.kind());
  entry.set_currency(item.amount().currency());
  entry.set_date(item.date());
  entry.set_title(item.title());
  entry.set_bank_line(item.bank_line());
  const int64_t sign = entry.kind() == MoneyEntry::REFUND ? 1 : -1;
  auto rest = item.amount().minor_units();
  const auto settle = [&](const std::string& team) {
    if (const auto share = std::min(rest, -sign * books.balance(team, entry.currency()));
        share > 0) {
      add_part(entry, team, sign * share);
      rest -= share;
    }
  };
  settle(item.team());
  for (const auto& team : account.teams())
    if (team.team() != item.team())
      settle(team.team());
  if (rest > 0)
    add_part(entry, item.team(), sign * rest);
  return entry;
}

} // namespace

tl::expected<MoneyEntries, refusal> enter_charge(const ChargeCreate& charge,
                                                 const club_accounts& accounts, bookkeeper& books) {
  const auto teams = charge.all_teams()
                       ? chargeable_teams(accounts)
                       : std::set<std::string>{charge.teams().begin(), charge.teams().end()};
  if (teams.empty())
    return refuse(CONFLICT, phrase("money.no-teams", "The league has no teams to charge."));
  for (const auto& team : teams)
    if (!accounts.find(team))
      return refuse(NOT_FOUND, no_club_account(team));
  for (const auto& account : accounts.all()) {
    MoneyEntry invoice;
    for (const auto& team : account.teams())
      if (teams.contains(team.team()))
        add_part(invoice, team.team(), charge.amount().minor_units());
    if (invoice.parts().empty())
      continue;
    invoice.set_kind(MoneyEntry::FEE);
    invoice.set_currency(charge.amount().currency());
    invoice.set_title(charge.title());
    invoice.set_date(charge.date());
    invoice.set_due(charge.due());
    books.enter(std::move(invoice));
  }
  return books.entered();
}

tl::expected<MoneyEntries, refusal> enter_payments(const PaymentRecord& record,
                                                   const club_accounts& accounts,
                                                   bookkeeper& books) {
  std::set<std::string> bank_lines;
  for (const auto& team : books.records().teams())
    bank_lines.insert(team.former_bank_lines().begin(), team.former_bank_lines().end());
  paid_totals paid;
  for (const auto& entry : books.records().entries()) {
    add_paid(entry, accounts, paid);
    if (entry.reversed_by() == 0)
      bank_lines.insert(entry.bank_line());
  }
  charge_index charges{books};
  std::set<std::tuple<std::string, const ClubBalance*, uint32_t>> shares;
  uint32_t skipped = 0;
  for (const auto& item : record.payments()) {
    const auto* account = accounts.find(item.team());
    if (!account)
      return refuse(NOT_FOUND, no_club_account(item.team()));
    if (!item.bank_line().empty() && bank_lines.contains(item.bank_line())) {
      ++skipped;
      continue;
    }
    // One line can pay for several clubs, but only once for each.
    if (!item.bank_line().empty()
        && !shares.emplace(item.bank_line(), account, item.entry()).second) {
      ++skipped;
      continue;
    }
    if (auto wrong
        = check_against_balance(item, *account, paid[{account, item.amount().currency()}], books))
      return refuse(CONFLICT, *wrong);
    auto entry = divided_payment(item, *account, books);
    if (entry.kind() == MoneyEntry::WRITE_OFF && books.head().allows(5)) {
      if (item.by_due_date())
        charges.divide_by_due_date(entry, *account);
      charges.name_charges(entry);
    }
    add_paid(entry, accounts, paid);
    books.enter(std::move(entry));
  }
  auto reply = books.entered();
  reply.set_skipped(skipped);
  return reply;
}

} // namespace touchline::actors
