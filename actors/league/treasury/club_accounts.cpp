#include "actors/league/treasury/club_accounts.hpp"

#include "actors/league/treasury/treasury_limits.hpp"
#include "messages/runtime/person_matcher.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace touchline::actors {

namespace {

const std::string& due_date_of(const MoneyEntry& charge) {
  return charge.due().empty() ? charge.date() : charge.due();
}

/// Adds the running balance, and finds the unpaid charges, which are those that are due last, less
/// the write-offs, credit notes and payments that name them.
void settle_statement(ClubStatement& statement) {
  auto& club = *statement.mutable_club();
  club.set_balance(statement.opening());
  std::vector<ClubStatement::Line*> charges;
  std::map<uint32_t, int64_t> named;
  for (auto& line : *statement.mutable_lines()) {
    club.set_balance(club.balance() + line.amount());
    line.set_balance(club.balance());
    if (line.amount() > 0 && is_in_force(line.entry()))
      charges.push_back(&line);
    for (const auto& part : line.entry().parts())
      for (const auto& charge : part.charges())
        named[charge.entry()] -= charge.amount();
  }
  std::ranges::sort(charges, {},
                    [](const ClubStatement::Line* x) { return settlement_order(x->entry()); });
  auto rest = club.balance();
  const auto add_unpaid = [&](int64_t unpaid, const std::string& due) {
    rest -= unpaid;
    if (club.due().empty() || due < club.due())
      club.set_due(due);
    if (due < statement.date())
      club.set_overdue(club.overdue() + unpaid);
  };
  for (auto at = charges.rbegin(); at != charges.rend() && rest > 0; ++at) {
    const auto unpaid = std::min(rest, (*at)->amount() - named[(*at)->entry().entry()]);
    if (unpaid <= 0)
      continue;
    (*at)->set_unpaid(unpaid);
    add_unpaid(unpaid, due_date_of((*at)->entry()));
  }
  // A payment for charges that have left with a closed year has been reversed.
  if (rest > 0 && !statement.closed_until().empty())
    add_unpaid(rest, statement.closed_until());
}

} // namespace

std::string ledger_kind_of(MoneyEntry::Kind kind) {
  switch (kind) {
    case MoneyEntry::FEE:
      return "fee";
    case MoneyEntry::FINE:
    case MoneyEntry::EARLIER_FINES:
      return "fine";
    case MoneyEntry::PAYMENT:
    case MoneyEntry::CREDIT_MOVED:
      return "payment";
    case MoneyEntry::REFUND:
      return "refund";
    case MoneyEntry::WRITE_OFF:
      return "write-off";
    default:
      return {};
  }
}

int64_t entry_amount(const MoneyEntry& entry) {
  int64_t sum = 0;
  for (const auto& part : entry.parts())
    sum += part.amount();
  return sum;
}

bool is_in_force(const MoneyEntry& entry) {
  return entry.reverses() == 0 && entry.reversed_by() == 0;
}

bool is_invoice(const MoneyEntry& entry) {
  return entry.reverses() == 0 && entry_amount(entry) > 0
         && (entry.kind() == MoneyEntry::FEE || entry.kind() == MoneyEntry::FINE);
}

bool is_receipt(const MoneyEntry& entry) {
  return entry.reverses() == 0 && entry.kind() == MoneyEntry::PAYMENT;
}

bool is_credit_note(const MoneyEntry& entry) {
  return entry.applies_to() != 0 && entry.kind() != MoneyEntry::CREDIT_MOVED;
}

int64_t team_share(const MoneyEntry& entry, const std::string& team) {
  const auto at = std::ranges::find(entry.parts(), team, &MoneyEntry::Part::team);
  return at == entry.parts().end() ? 0 : at->amount();
}

const MoneyEntry* find_entry(const Treasury& records, uint32_t number) {
  const auto at = std::ranges::lower_bound(records.entries(), number, {}, &MoneyEntry::entry);
  return at != records.entries().end() && at->entry() == number ? &*at : nullptr;
}

std::string closed_until(const Treasury& records) {
  return records.closed_years().empty() ? std::string{} : *records.closed_years().rbegin();
}

std::tuple<bool, std::string_view, std::string_view, uint32_t> settlement_order(
  const MoneyEntry& charge) {
  // A refund comes first, so that it reopens the charges that the money had paid.
  return {charge.kind() != MoneyEntry::REFUND && charge.kind() != MoneyEntry::CREDIT_MOVED,
          due_date_of(charge), charge.date(), charge.entry()};
}

MoneySettings money_settings_of(const Treasury& records) {
  auto settings = records.settings();
  if (!settings.has_payment_days())
    settings.set_payment_days(default_payment_days);
  if (settings.bank_details().find(struck_text) != std::string::npos)
    settings.clear_bank_details();
  if (settings.payment_link().find(struck_text) != std::string::npos)
    settings.clear_payment_link();
  if (settings.address().find(struck_text) != std::string::npos)
    settings.clear_address();
  if (settings.tax_note().find(struck_text) != std::string::npos)
    settings.clear_tax_note();
  return settings;
}

std::vector<std::string> currencies_of(const Treasury& records) {
  std::vector<std::string> out;
  if (!records.settings().currency().empty())
    out.push_back(records.settings().currency());
  const auto add = [&out](const auto& all) {
    for (const auto& x : all)
      if (!std::ranges::contains(out, x.currency()))
        out.push_back(x.currency());
  };
  add(records.brought_forward());
  add(records.entries());
  return out;
}

std::string club_key_of(const ClubBalance& account) {
  const auto at = std::ranges::find(account.teams(), account.team(), &DirectoryTeam::team);
  return at == account.teams().end() ? std::string{} : at->club();
}

club_accounts::club_accounts(const Treasury& records, const LeagueTeamList& directory)
  : records_{records} {
  for (const auto& team : directory.teams())
    teams_[team.team()] = &team;
  std::map<std::string, const DirectoryTeam*> merged;
  for (const auto& x : records.teams())
    if (const auto own = teams_.find(x.team()), kept = teams_.find(x.merged_into());
        own != teams_.end() && kept != teams_.end() && (x.absorbed() || own->second->left()))
      merged[x.team()] = kept->second;

  std::map<std::pair<bool, std::string>, size_t> owners;
  const auto add = [&](const DirectoryTeam& team, const DirectoryTeam& owner) {
    const bool has_club = !owner.club().empty();
    const auto [at, is_new]
      = owners.try_emplace({has_club, has_club ? owner.club() : owner.team()}, accounts_.size());
    if (is_new) {
      accounts_.emplace_back().set_team(owner.team());
      accounts_.back().set_name(has_club ? owner.club_name() : owner.name());
    }
    *accounts_[at->second].add_teams() = team;
    positions_[team.team()] = at->second;
  };
  for (const auto& team : directory.teams()) {
    const auto* owner = &team;
    // The count ends a circle of mergers from different seasons.
    for (auto n = merged.size(); n > 0 && merged.contains(owner->team()); --n)
      owner = merged.at(owner->team());
    add(team, *owner);
  }
  for (const auto& x : records.teams()) {
    // A carried balance can arrive before its team.
    if (!positions_.contains(x.team())) {
      DirectoryTeam unknown;
      unknown.set_team(x.team());
      unknown.set_name(x.team());
      unknown.set_left(true);
      add(unknown, unknown);
    }
    auto& account = accounts_[positions_.at(x.team())];
    if (account.reference().empty())
      account.set_reference(x.reference());
    if (x.reminded() > account.reminded())
      account.set_reminded(x.reminded());
  }
}

const ClubBalance* club_accounts::find(const std::string& team) const {
  const auto at = positions_.find(team);
  return at == positions_.end() ? nullptr : &accounts_[at->second];
}

const std::string& club_accounts::name_of(const std::string& team) const {
  const auto at = teams_.find(team);
  return at == teams_.end() ? team : at->second->name();
}

std::vector<ClubStatement> club_accounts::statements(const std::string& currency,
                                                     const std::string& today) const {
  return collect(currency, today, nullptr);
}

ClubStatement club_accounts::statement(const ClubBalance& account, const std::string& currency,
                                       const std::string& today) const {
  auto out = std::move(collect(currency, today, &account)[positions_.at(account.team())]);
  const auto settings = money_settings_of(records_);
  out.set_bank_details(settings.bank_details());
  auto& link = *out.mutable_payment_link() = settings.payment_link();
  constexpr std::string_view placeholder = "{reference}";
  for (auto at = link.find(placeholder); at != std::string::npos; at = link.find(placeholder, at))
    link.replace(at, placeholder.size(), account.reference());
  return out;
}

std::vector<ClubStatement> club_accounts::collect(const std::string& currency,
                                                  const std::string& today,
                                                  const ClubBalance* only) const {
  std::vector<const MoneyEntry*> by_date;
  for (const auto& entry : records_.entries())
    if (entry.currency() == currency)
      by_date.push_back(&entry);
  std::ranges::stable_sort(by_date, {}, &MoneyEntry::date);

  std::vector<ClubStatement> out(accounts_.size());
  for (const auto& x : records_.brought_forward())
    if (const auto at = positions_.find(x.team());
        at != positions_.end() && x.currency() == currency)
      out[at->second].set_opening(out[at->second].opening() + x.amount());
  for (const auto* entry : by_date)
    for (const auto& part : entry->parts()) {
      const auto position = positions_.at(part.team());
      if (only && only != &accounts_[position])
        continue;
      auto& lines = *out[position].mutable_lines();
      if (lines.empty() || lines.rbegin()->entry().entry() != entry->entry())
        (*lines.Add()->mutable_entry() = *entry).clear_parts();
      auto& line = *lines.rbegin();
      if (auto& own = *line.mutable_entry()->add_parts() = part; own.name().empty())
        own.set_name(name_of(part.team()));
      line.set_amount(line.amount() + part.amount());
    }
  for (size_t i = 0; i < out.size(); ++i) {
    out[i].set_currency(currency);
    out[i].set_date(today);
    out[i].set_closed_until(closed_until(records_));
    *out[i].mutable_club() = accounts_[i];
    settle_statement(out[i]);
  }
  return out;
}

} // namespace touchline::actors
