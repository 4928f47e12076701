#include "actors/league/treasury/charges_and_payments.hpp"

#include "actors/league/league_values.hpp"
#include "actors/league/treasury/closed_years.hpp"
#include "actors/league/treasury/money_checks.hpp"
#include "actors/league/treasury/named_entries.hpp"
#include "actors/league/treasury/write_offs.hpp"
#include "league/files/formats/currency.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <tuple>
#include <vector>

namespace touchline::actors {

namespace {

/// The teams of the divisions. A tournament has only guests.
std::set<std::string> chargeable_teams(const club_accounts& accounts) {
  std::set<std::string> members;
  std::set<std::string> guests;
  for (const auto& account : accounts.all())
    for (const auto& team : account.teams())
      if (!team.left() && !team.awaits_season())
        (team.guest() ? guests : members).insert(team.team());
  return members.empty() ? guests : members;
}

/// Payments less refunds, by account and currency.
using paid_totals = std::map<std::pair<const ClubBalance*, std::string>, int64_t>;

bool is_cash(MoneyEntry::Kind kind) {
  return kind == MoneyEntry::PAYMENT || kind == MoneyEntry::REFUND
         || kind == MoneyEntry::CREDIT_MOVED;
}

void add_paid(const MoneyEntry& entry, const club_accounts& accounts, paid_totals& paid) {
  if (is_cash(entry.kind()))
    for (const auto& part : entry.parts())
      paid[{accounts.find(part.team()), entry.currency()}] -= part.amount();
}

paid_totals totals_paid(const Treasury& records, const club_accounts& accounts) {
  paid_totals paid;
  for (const auto& x : records.brought_forward())
    if (is_cash(x.kind()))
      paid[{accounts.find(x.team()), x.currency()}] -= x.amount();
  for (const auto& entry : records.entries())
    add_paid(entry, accounts, paid);
  return paid;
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

/// The account's teams: those on the invoice first, and in each group the payment's own first.
std::vector<std::string> teams_to_settle(const PaymentRecord::Item& item, const MoneyEntry* invoice,
                                         const ClubBalance& account) {
  std::vector<std::string> teams{item.team()};
  for (const auto& team : account.teams())
    if (team.team() != item.team())
      teams.push_back(team.team());
  if (invoice)
    std::ranges::stable_partition(teams,
                                  [&](const auto& x) { return team_share(*invoice, x) > 0; });
  return teams;
}

/// A team's share of an invoice that no credit note, write-off or payment names.
int64_t unnamed_share(const MoneyEntry& invoice, const std::string& team, const bookkeeper& books) {
  auto share = team_share(invoice, team);
  const auto names_it
    = [&](const MoneyEntry& x) { return named_amount(x, invoice.entry(), team) != 0; };
  for (const auto* x : books.entries_after(invoice, names_it))
    share -= named_amount(*x, invoice.entry(), team);
  return share;
}

/// Pays the teams' shares of `invoice`, if there is one. Then brings the named team's balance
/// towards 0, and then the others'. The named team gets any remainder.
MoneyEntry divided_payment(const PaymentRecord::Item& item, const MoneyEntry* invoice,
                           const ClubBalance& account, const bookkeeper& books) {
  MoneyEntry entry;
  entry.set_kind(item.kind() == MoneyEntry::KIND_UNSPECIFIED ? MoneyEntry::PAYMENT : item.kind());
  entry.set_currency(item.amount().currency());
  entry.set_date(item.date());
  entry.set_title(item.title());
  entry.set_bank_line(item.bank_line());
  const int64_t sign = entry.kind() == MoneyEntry::REFUND ? 1 : -1;
  auto rest = item.amount().minor_units();
  const auto settle = [&](const std::string& team, int64_t most) {
    const auto open = -sign * (books.balance(team, entry.currency()) + team_share(entry, team));
    if (const auto share = std::min({rest, most, open}); share > 0) {
      add_part(entry, team, sign * share);
      rest -= share;
    }
  };
  const auto teams = teams_to_settle(item, invoice, account);
  int64_t to_name = 0;
  if (invoice)
    for (const auto& team : teams) {
      const auto share = unnamed_share(*invoice, team, books);
      to_name += share;
      settle(team, share);
    }
  for (const auto& team : teams)
    settle(team, rest);
  if (rest > 0)
    add_part(entry, item.team(), sign * rest);
  for (auto& part : *entry.mutable_parts())
    if (const auto share = std::min(to_name, -part.amount()); share > 0) {
      name_charge(part, item.entry(), share);
      to_name -= share;
    }
  return entry;
}

/// The invoice that a payment names; null if it names none.
tl::expected<const MoneyEntry*, refusal> invoice_to_pay(const PaymentRecord::Item& item,
                                                        const ClubBalance& account,
                                                        const bookkeeper& books) {
  if (item.entry() == 0)
    return nullptr;
  auto invoice = named_invoice(item.entry(), books);
  const auto is_charged
    = [&](const DirectoryTeam& x) { return team_share(**invoice, x.team()) > 0; };
  if (invoice
      && ((*invoice)->currency() != item.amount().currency()
          || std::ranges::none_of(account.teams(), is_charged)))
    return refuse(
      CONFLICT,
      phrase("money.other-invoice",
             "{document} is not an invoice to {club} in {currency}. Choose another invoice.",
             {{"document", (*invoice)->document()},
              {"club", account.name()},
              {"currency", item.amount().currency()}}));
  return invoice;
}

/// Knows which bank lines are recorded. One line can pay for several clubs in one command. If one
/// of those payments is reversed, its amount can be recorded again.
class recorded_bank_lines {
public:
  recorded_bank_lines(const Treasury& records, const club_accounts& accounts) {
    for (const auto& team : records.teams())
      elsewhere_.insert(team.former_bank_lines().begin(), team.former_bank_lines().end());
    for (const auto& closed : records.closed_bank_lines())
      elsewhere_.insert(closed.bank_lines().begin(), closed.bank_lines().end());
    for (const auto& entry : records.entries()) {
      const auto* payment = entry.reverses() == 0 ? &entry : find_entry(records, entry.reverses());
      if (!payment || payment->bank_line().empty() || payment->parts().empty())
        continue;
      const auto& value = payment->bank_line();
      add_to_line(entry, accounts, lines_[value]);
      // The rest of a line is "IDENTITY.LAYOUT.NUMBER", and also counts for the line (ADR 147).
      if (std::ranges::count(value, '.') == 2)
        add_to_line(entry, accounts, lines_[value.substr(0, value.rfind('.'))]);
    }
  }

  /// False if the item is already recorded, or repeats one of this command.
  bool admit(const PaymentRecord::Item& item, const ClubBalance* account) {
    if (item.bank_line().empty())
      return true;
    if (elsewhere_.contains(item.bank_line())
        || !admitted_.emplace(item.bank_line(), item.team(), item.entry()).second)
      return false;
    auto& line = lines_[item.bank_line()];
    if (line.payers.empty())
      return true;
    if (line.payers.contains(account) || item.amount().minor_units() > line.reversed)
      return false;
    line.reversed -= item.amount().minor_units();
    return true;
  }

private:
  struct line_payments {
    /// The accounts with a payment in force.
    std::set<const ClubBalance*> payers;
    /// The amount that was reversed, and has not been recorded again.
    int64_t reversed = 0;
  };

  static void add_to_line(const MoneyEntry& entry, const club_accounts& accounts,
                          line_payments& line) {
    const auto amount = std::abs(entry_amount(entry));
    if (entry.reverses() != 0)
      line.reversed += amount;
    else
      line.reversed -= std::min(line.reversed, amount);
    if (is_in_force(entry))
      line.payers.insert(accounts.find(entry.parts(0).team()));
  }

  /// Recorded in a closed year, or in a league that a team came from.
  std::set<std::string> elsewhere_;
  std::map<std::string, line_payments> lines_;
  std::set<std::tuple<std::string, std::string, uint32_t>> admitted_;
};

/// Those of `teams` that still owe or have paid a fee with the charge's title.
std::set<std::string> teams_with_fee(const ChargeCreate& charge, const std::set<std::string>& teams,
                                     const bookkeeper& books) {
  const auto title = comparable_name(charge.title());
  std::set<std::string> out;
  for (const auto& x : books.records().entries())
    if (x.kind() == MoneyEntry::FEE && is_invoice(x) && is_in_force(x)
        && comparable_name(x.title()) == title)
      for (const auto& part : x.parts())
        if (teams.contains(part.team()) && share_after_credit_notes(x, part.team(), books) > 0)
          out.insert(part.team());
  return out;
}

} // namespace

tl::expected<MoneyEntries, refusal> enter_charge(const ChargeCreate& charge,
                                                 const club_accounts& accounts, bookkeeper& books) {
  auto teams = charge.all_teams()
                 ? chargeable_teams(accounts)
                 : std::set<std::string>{charge.teams().begin(), charge.teams().end()};
  if (teams.empty())
    return refuse(CONFLICT, phrase("money.no-teams", "The league has no teams to charge."));
  for (const auto& team : teams)
    if (!accounts.find(team))
      return refuse(NOT_FOUND, no_club_account(team));
  if (auto closed = check_open_date(charge.date(), false, books))
    return tl::unexpected{*closed};
  const auto repeated = charge.on_repeat() == ChargeCreate::CHARGE_AGAIN
                          ? std::set<std::string>{}
                          : teams_with_fee(charge, teams, books);
  if (!repeated.empty() && charge.on_repeat() != ChargeCreate::SKIP)
    return refuse(
      CONFLICT,
      phrase("money.already-charged",
             "{count, plural, one {# team already has} other {# teams already have}} this charge.",
             {{"count", repeated.size()}}));
  const auto batch = books.head().allows(5) ? last_entry_of(books.state()) + 1 : 0;
  for (const auto& account : accounts.all()) {
    MoneyEntry invoice;
    for (const auto& team : account.teams())
      if (teams.contains(team.team()) && !repeated.contains(team.team()))
        add_part(invoice, team.team(), charge.amount().minor_units());
    if (invoice.parts().empty())
      continue;
    invoice.set_kind(MoneyEntry::FEE);
    invoice.set_currency(charge.amount().currency());
    invoice.set_title(charge.title());
    invoice.set_date(charge.date());
    invoice.set_due(charge.due());
    invoice.set_batch(batch);
    books.enter(std::move(invoice));
  }
  auto reply = books.entered();
  reply.set_skipped(static_cast<uint32_t>(repeated.size()));
  return reply;
}

void pay_from_club_credit(const MoneyEntry& invoice, const club_accounts& accounts,
                          bookkeeper& books) {
  if (!is_invoice(invoice) || !is_in_force(invoice))
    return;
  const auto* account = accounts.find(invoice.parts(0).team());
  if (!account)
    return;
  MoneyEntry moved;
  const auto owed_by = [&](const std::string& team) {
    return books.balance(team, invoice.currency()) + team_share(moved, team);
  };
  for (const auto& part : invoice.parts()) {
    auto rest = std::min(part.amount(), owed_by(part.team()));
    for (const auto& other : account->teams())
      if (const auto amount = std::min(rest, -owed_by(other.team())); amount > 0) {
        add_part(moved, part.team(), -amount);
        add_part(moved, other.team(), amount);
        rest -= amount;
      }
  }
  if (moved.parts().empty())
    return;
  moved.set_kind(MoneyEntry::CREDIT_MOVED);
  moved.set_currency(invoice.currency());
  moved.set_date(std::max(books.today(), invoice.date()));
  moved.set_applies_to(invoice.entry());
  books.enter(std::move(moved));
}

tl::expected<MoneyEntries, refusal> enter_payments(const PaymentRecord& record,
                                                   const club_accounts& accounts,
                                                   bookkeeper& books) {
  recorded_bank_lines bank_lines{books.records(), accounts};
  auto paid = totals_paid(books.records(), accounts);
  charge_index charges{books};
  uint32_t skipped = 0;
  for (const auto& item : record.payments()) {
    const auto* account = accounts.find(item.team());
    if (!account)
      return refuse(NOT_FOUND, no_club_account(item.team()));
    if (!bank_lines.admit(item, account)) {
      ++skipped;
      continue;
    }
    if (auto closed = check_open_date(item.date(), !item.bank_line().empty(), books))
      return tl::unexpected{*closed};
    if (auto wrong
        = check_against_balance(item, *account, paid[{account, item.amount().currency()}], books))
      return refuse(CONFLICT, *wrong);
    const auto invoice = invoice_to_pay(item, *account, books);
    if (!invoice)
      return tl::unexpected{invoice.error()};
    auto entry = divided_payment(item, *invoice, *account, books);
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
