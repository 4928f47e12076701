#include "actors/league/treasury/year_ends.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/team_manager/team_limits.hpp"
#include "actors/league/treasury/club_accounts.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <ranges>
#include <set>
#include <tuple>

namespace touchline::actors {

namespace {

template <class Item, class Predicate>
void erase_items(google::protobuf::RepeatedPtrField<Item>& all, Predicate is_erased) {
  const auto end = std::stable_partition(all.pointer_begin(), all.pointer_end(),
                                         [&](const Item* x) { return !is_erased(*x); });
  all.erase(all.begin() + (end - all.pointer_begin()), all.end());
}

void bring_forward(Treasury& records, const YearClosing& closing) {
  const std::set<uint32_t> kept{closing.kept().begin(), closing.kept().end()};
  const auto leaves
    = [&](const MoneyEntry& x) { return x.date() <= closing.date() && !kept.contains(x.entry()); };
  std::map<std::tuple<std::string, MoneyEntry::Kind, std::string>, BroughtForward*> sums;
  for (auto& x : *records.mutable_brought_forward())
    sums[{x.team(), x.kind(), x.currency()}] = &x;
  std::map<std::string, ClosedBankLines> lines;
  for (const auto& entry : records.entries() | std::views::filter(leaves))
    for (const auto& part : entry.parts()) {
      auto*& sum = sums[{part.team(), entry.kind(), entry.currency()}];
      if (!sum) {
        sum = records.add_brought_forward();
        sum->set_team(part.team());
        sum->set_kind(entry.kind());
        sum->set_currency(entry.currency());
      }
      sum->set_amount(sum->amount() + part.amount());
      if (&part == &entry.parts(0) && !entry.bank_line().empty() && is_in_force(entry)
          && entry.date() > closing.forgets_until())
        lines[part.team()].add_bank_lines(entry.bank_line());
    }
  erase_items(*records.mutable_entries(), leaves);
  erase_items(*records.mutable_closed_bank_lines(),
              [&closing](const auto& x) { return x.date() <= closing.forgets_until(); });
  for (auto& [team, closed] : lines) {
    closed.set_team(team);
    closed.set_date(closing.date());
    *records.add_closed_bank_lines() = std::move(closed);
  }
}

void recount_treasury(TreasuryState& state) {
  const auto& records = state.records();
  uint64_t bytes = 0;
  uint64_t turnover = 0;
  const auto count = [&bytes](const auto& all) {
    for (const auto& x : all)
      bytes += x.ByteSizeLong();
  };
  count(records.entries());
  count(records.letterheads());
  count(records.closed_bank_lines());
  count(state.withdrawn());
  const auto add = [&turnover](int64_t amount) {
    turnover = std::min<uint64_t>(turnover, max_balance) + static_cast<uint64_t>(std::abs(amount));
  };
  for (const auto& x : records.brought_forward())
    add(x.amount());
  for (const auto& x : records.entries())
    add(entry_amount(x));
  state.set_entry_bytes(bytes);
  state.set_turnover(turnover);
}

} // namespace

std::string first_open_date(const Treasury& records) {
  return date_after_days(closed_until(records), 1);
}

Treasury records_until(Treasury records, const std::string& date) {
  erase_items(*records.mutable_entries(), [&date](const auto& x) { return x.date() > date; });
  return records;
}

void apply_year_closing(TreasuryState& state, const YearClosing& closing) {
  auto& records = *state.mutable_records();
  records.add_closed_years(closing.date());
  bring_forward(records, closing);
  erase_items(*records.mutable_proposed(), [&closing](const ProposedFine& x) {
    return x.dismissed() && x.fine() <= closing.forgets_proposals();
  });
  erase_items(*state.mutable_withdrawn(), [&](const WithdrawnFine& x) {
    return x.has_proposal() ? x.proposal().fine() <= closing.forgets_proposals()
                            : find_entry(records, x.entry()) == nullptr;
  });
  // The latest letterhead stays, because the next one's number follows from it.
  std::set<uint32_t> used;
  if (!records.letterheads().empty())
    used.insert(records.letterheads().rbegin()->letterhead());
  for (const auto& x : records.entries())
    used.insert(x.heading().letterhead());
  erase_items(*records.mutable_letterheads(),
              [&used](const Letterhead& x) { return !used.contains(x.letterhead()); });
  recount_treasury(state);
}

} // namespace touchline::actors
