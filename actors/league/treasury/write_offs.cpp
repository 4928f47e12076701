#include "actors/league/treasury/write_offs.hpp"

#include "actors/league/compatibility/old_write_offs.hpp"
#include "actors/league/treasury/club_accounts.hpp"

#include <algorithm>
#include <ranges>
#include <vector>

namespace touchline::actors {

namespace {

std::vector<const MoneyEntry*> partial_reversals_of(const MoneyEntry& write_off,
                                                    const bookkeeper& books) {
  return books.entries_after(write_off, [&write_off](const MoneyEntry& x) {
    return x.partial() && x.reverses() == write_off.entry() && x.reversed_by() == 0;
  });
}

/// A reversal of a write-off, still without amounts, that follows from the entry `reversal`.
MoneyEntry empty_release(const MoneyEntry& write_off, uint32_t reversal, const bookkeeper& books) {
  auto release = books.opposite_of(write_off);
  release.clear_parts();
  release.set_follows(reversal);
  return release;
}

void enter_release(MoneyEntry release, bookkeeper& books) {
  if (entry_amount(release) <= 0)
    return;
  release.set_partial(entry_amount(release) != -entry_amount(books.entry(release.reverses())));
  books.enter(std::move(release));
}

/// A write-off from an earlier release names no charge, so it is reversed only as far as the team
/// would otherwise have `credit`. Returns the amount.
int64_t release_old_write_off(const MoneyEntry& write_off, const std::string& team, int64_t credit,
                              uint32_t reversal, bookkeeper& books) {
  auto left = -team_share(write_off, team);
  if (left == 0)
    return 0;
  for (const auto* earlier : partial_reversals_of(write_off, books))
    left -= team_share(*earlier, team);
  const auto amount = std::min(credit, left);
  auto release = empty_release(write_off, reversal, books);
  add_part(release, team, amount);
  enter_release(std::move(release), books);
  return amount;
}

/// How much of a team's share of a charge a write-off still covers.
int64_t still_written_off(const MoneyEntry& write_off, const MoneyEntry& charge,
                          const std::string& team, const bookkeeper& books) {
  auto amount = named_amount(write_off, charge.entry(), team);
  if (amount != 0)
    for (const auto* partial : partial_reversals_of(write_off, books))
      amount += named_amount(*partial, charge.entry(), team);
  return amount;
}

/// Restores a write-off's whole amount, so that its reversal can be the exact opposite.
void cancel_partial_reversals(const MoneyEntry& write_off, bookkeeper& books) {
  for (const auto* partial : partial_reversals_of(write_off, books))
    books.enter(books.opposite_of(*partial));
}

} // namespace

void charge_index::read_new_entries() {
  for (; read_ < books_.records().entries_size(); ++read_) {
    const auto& entry = books_.records().entries(read_);
    for (const auto& part : entry.parts()) {
      auto& amounts = amounts_[{part.team(), entry.currency()}];
      if (part.amount() > 0 && is_in_force(entry) && entry.kind() != MoneyEntry::CREDIT_MOVED)
        amounts[entry.entry()] = part.amount();
      for (const auto& charge : part.charges())
        if (const auto at = amounts.find(charge.entry()); at != amounts.end())
          at->second += charge.amount();
    }
  }
}

void charge_index::sort_by_due_date(std::vector<open_charge>& charges) const {
  std::ranges::stable_sort(
    charges, {}, [this](const open_charge& x) { return settlement_order(books_.entry(x.entry)); });
}

std::vector<charge_index::open_charge> charge_index::unpaid_charges(const std::string& team,
                                                                    const std::string& currency) {
  read_new_entries();
  std::vector<open_charge> charges;
  // Whatever the team no longer owes has settled its first charges.
  auto paid = -books_.balance(team, currency);
  for (const auto& [entry, amount] : amounts_[{team, currency}])
    if (amount > 0) {
      charges.push_back({team, entry, amount});
      paid += amount;
    }
  sort_by_due_date(charges);
  for (auto& x : charges) {
    const auto settled = std::clamp<int64_t>(paid, 0, x.amount);
    x.amount -= settled;
    paid -= settled;
  }
  return charges;
}

void charge_index::name_charges(MoneyEntry& write_off) {
  for (auto& part : *write_off.mutable_parts()) {
    auto rest = -part.amount();
    for (const auto& x : unpaid_charges(part.team(), write_off.currency()))
      if (const auto share = std::min(rest, x.amount); share > 0) {
        name_charge(part, x.entry, share);
        rest -= share;
      }
  }
}

void charge_index::divide_by_due_date(MoneyEntry& write_off, const ClubBalance& account) {
  std::vector<open_charge> charges;
  for (const auto& team : account.teams())
    charges.append_range(unpaid_charges(team.team(), write_off.currency()));
  sort_by_due_date(charges);
  auto rest = -entry_amount(write_off);
  write_off.clear_parts();
  for (const auto& x : charges)
    if (const auto share = std::min(rest, x.amount); share > 0) {
      add_part(write_off, x.team, -share);
      rest -= share;
    }
}

int64_t named_amount(const MoneyEntry& entry, uint32_t charge, const std::string& team) {
  int64_t amount = 0;
  for (const auto& part : entry.parts())
    for (const auto& named : part.charges())
      if (named.entry() == charge && part.team() == team)
        amount -= named.amount();
  return amount;
}

void name_charge(MoneyEntry::Part& part, uint32_t charge, int64_t amount) {
  auto& named = *part.add_charges();
  named.set_entry(charge);
  named.set_amount(-amount);
}

void release_write_offs(const MoneyEntry& charge, std::map<std::string, int64_t> reductions,
                        uint32_t cause, bookkeeper& books) {
  const auto write_offs = books.entries_after(charge, [&charge](const MoneyEntry& x) {
    return x.kind() == MoneyEntry::WRITE_OFF && is_in_force(x) && x.currency() == charge.currency();
  });
  for (const auto* write_off : write_offs) {
    auto release = empty_release(*write_off, cause, books);
    for (const auto& part : write_off->parts()) {
      auto& left = reductions[part.team()];
      const auto amount = std::min(left, still_written_off(*write_off, charge, part.team(), books));
      if (amount <= 0)
        continue;
      add_part(release, part.team(), amount);
      name_charge(*release.mutable_parts()->rbegin(), charge.entry(), -amount);
      left -= amount;
    }
    enter_release(std::move(release), books);
  }
  for (const auto& part : charge.parts()) {
    const auto& team = part.team();
    auto credit = std::min(reductions[team], -books.balance(team, charge.currency()));
    for (const auto* write_off : std::views::reverse(write_offs))
      if (credit > 0 && write_off->parts(0).charges().empty())
        credit -= release_old_write_off(*write_off, team, credit, cause, books);
  }
}

void reverse_entry(const MoneyEntry& entry, const std::string& reason, bookkeeper& books) {
  if (entry.kind() == MoneyEntry::WRITE_OFF)
    cancel_partial_reversals(entry, books);
  std::map<std::string, int64_t> reductions;
  for (const auto& part : entry.parts())
    reductions[part.team()] = part.amount();
  auto opposite = books.opposite_of(entry);
  opposite.set_title(reason);
  const auto reversal = books.enter(std::move(opposite));
  if (!books.head().allows(5))
    return replace_write_offs(entry, books);
  if (is_credit_note(entry))
    return books.reverse_followers(entry);
  if (entry_amount(entry) <= 0)
    return;
  const auto depends
    = [&entry](const MoneyEntry& x) { return x.applies_to() == entry.entry() && is_in_force(x); };
  for (const auto* dependent : books.entries_after(entry, depends)) {
    if (is_credit_note(*dependent))
      reductions[dependent->parts(0).team()] += entry_amount(*dependent);
    auto follower = books.opposite_of(*dependent);
    follower.set_follows(reversal);
    books.enter(std::move(follower));
  }
  release_write_offs(entry, std::move(reductions), reversal, books);
}

} // namespace touchline::actors
