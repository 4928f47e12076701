#include "actors/league/treasury/write_offs.hpp"

#include "actors/league/compatibility/old_write_offs.hpp"
#include "actors/league/treasury/club_accounts.hpp"

#include <algorithm>
#include <ranges>
#include <vector>

namespace touchline::actors {

namespace {

/// The entries after `first` that `is_wanted` accepts. Adding entries does not invalidate them.
template <class Predicate>
std::vector<const MoneyEntry*> entries_after(const MoneyEntry& first, const bookkeeper& books,
                                             Predicate is_wanted) {
  std::vector<const MoneyEntry*> out;
  for (const auto& x : books.records().entries() | std::views::drop(first.entry()))
    if (is_wanted(x))
      out.push_back(&x);
  return out;
}

std::vector<const MoneyEntry*> partial_reversals_of(const MoneyEntry& write_off,
                                                    const bookkeeper& books) {
  return entries_after(write_off, books, [&write_off](const MoneyEntry& x) {
    return x.partial() && x.reverses() == write_off.entry() && x.reversed_by() == 0;
  });
}

int64_t team_share(const MoneyEntry& entry, const std::string& team) {
  const auto at = std::ranges::find(entry.parts(), team, &MoneyEntry::Part::team);
  return at == entry.parts().end() ? 0 : at->amount();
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

/// Reverses the parts of write-offs that belong to a charge, which `reversal` has just reversed.
void release_write_offs(const MoneyEntry& charge, uint32_t reversal, bookkeeper& books) {
  const auto write_offs = entries_after(charge, books, [&charge](const MoneyEntry& x) {
    return x.kind() == MoneyEntry::WRITE_OFF && is_in_force(x) && x.currency() == charge.currency();
  });
  std::map<std::string, int64_t> released;
  for (const auto* write_off : write_offs) {
    auto release = empty_release(*write_off, reversal, books);
    for (const auto& part : write_off->parts())
      for (const auto& named : part.charges())
        if (named.entry() == charge.entry()) {
          add_part(release, part.team(), -named.amount());
          (*release.mutable_parts()->rbegin()->add_charges() = named).set_amount(-named.amount());
          released[part.team()] -= named.amount();
        }
    enter_release(std::move(release), books);
  }
  for (const auto& part : charge.parts()) {
    const auto& team = part.team();
    auto credit = std::min(part.amount() - released[team], -books.balance(team, charge.currency()));
    for (const auto* write_off : std::views::reverse(write_offs))
      if (credit > 0 && write_off->parts(0).charges().empty())
        credit -= release_old_write_off(*write_off, team, credit, reversal, books);
  }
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
      if (part.amount() > 0 && is_in_force(entry))
        amounts[entry.entry()] = part.amount();
      for (const auto& charge : part.charges())
        if (const auto at = amounts.find(charge.entry()); at != amounts.end())
          at->second += charge.amount();
    }
  }
}

void charge_index::sort_by_due_date(std::vector<team_charge>& charges) const {
  std::ranges::stable_sort(
    charges, {}, [this](const team_charge& x) { return settlement_order(books_.entry(x.entry)); });
}

std::vector<charge_index::team_charge> charge_index::unpaid_charges(const std::string& team,
                                                                    const std::string& currency) {
  read_new_entries();
  std::vector<team_charge> charges;
  // Whatever the team no longer owes has settled its first charges.
  auto paid = -books_.balance(team, currency);
  for (const auto& [entry, amount] : amounts_[{team, currency}]) {
    charges.push_back({team, entry, amount});
    paid += amount;
  }
  sort_by_due_date(charges);
  for (auto& x : charges) {
    const auto settled = std::min(paid, x.amount);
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
        auto& named = *part.add_charges();
        named.set_entry(x.entry);
        named.set_amount(-share);
        rest -= share;
      }
  }
}

void charge_index::divide_by_due_date(MoneyEntry& write_off, const ClubBalance& account) {
  std::vector<team_charge> charges;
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

void reverse_entry(const MoneyEntry& entry, const std::string& reason, bookkeeper& books) {
  if (entry.kind() == MoneyEntry::WRITE_OFF)
    cancel_partial_reversals(entry, books);
  auto opposite = books.opposite_of(entry);
  opposite.set_title(reason);
  const auto reversal = books.enter(std::move(opposite));
  if (books.head().allows(5))
    release_write_offs(entry, reversal, books);
  else
    replace_write_offs(entry, books);
}

} // namespace touchline::actors
