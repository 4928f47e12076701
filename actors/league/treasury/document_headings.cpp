#include "actors/league/treasury/document_headings.hpp"

#include "actors/league/treasury/charges_and_payments.hpp"
#include "actors/league/treasury/heading_requests.hpp"
#include "actors/league/treasury/treasury_limits.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace touchline::actors {

namespace {

/// The number of a letterhead, which is added unless it is the latest.
uint32_t letterhead_number(bool with_details, bookkeeper& books) {
  const auto& all = books.records().letterheads();
  const auto& latest = all.empty() ? Letterhead::default_instance() : *all.rbegin();
  TreasuryEvent event;
  auto& wanted = *event.mutable_letterhead_added();
  wanted.set_letterhead(latest.letterhead());
  wanted.set_league_name(books.state().league_name());
  if (with_details) {
    const auto settings = money_settings_of(books.records());
    wanted.set_address(settings.address());
    wanted.set_tax_note(settings.tax_note());
  }
  if (wanted.SerializeAsString() == latest.SerializeAsString())
    return latest.letterhead();
  const auto number = latest.letterhead() + 1;
  wanted.set_letterhead(number);
  books.record(std::move(event));
  return number;
}

void add_heading(const MoneyEntry& entry, uint32_t letterhead, const club_accounts& accounts,
                 bookkeeper& books) {
  TreasuryEvent event;
  auto& headed = *event.mutable_headed();
  headed.set_entry(entry.entry());
  auto& heading = *headed.mutable_heading();
  heading.set_letterhead(letterhead);
  if (const auto* account
      = entry.parts().empty() ? nullptr : accounts.find(entry.parts(0).team())) {
    // The club may read the whole document, so it is not named if a part is another club's.
    const auto is_own = [&](const auto& part) { return accounts.find(part.team()) == account; };
    if (std::ranges::all_of(entry.parts(), is_own))
      heading.set_club(club_key_of(*account));
    heading.set_club_name(account->name());
  }
  if (entry.has_cause())
    heading.set_opponents(accounts.name_of(entry.cause().other_team()));
  for (const auto& part : entry.parts())
    headed.add_parts()->set_name(accounts.name_of(part.team()));
  books.record(std::move(event));
}

/// The pending entries, with the balances of the teams that were read.
TreasuryState state_for_headings(const TreasuryState& whole, const PendingHeadings& pending,
                                 const LeagueTeamList& directory) {
  std::map<std::string_view, std::map<std::string_view, int64_t>> balances;
  for (const auto& team : directory.teams())
    balances[team.team()];
  for (const auto& entry : entries_from(whole.records(), pending.first_entry()))
    for (const auto& part : entry.parts())
      balances[part.team()];
  const auto add = [&balances](const auto& share, const std::string& currency) {
    if (const auto at = balances.find(share.team()); at != balances.end())
      at->second[currency] += share.amount();
  };
  auto state = without_entries(whole);
  for (const auto& x : whole.records().brought_forward())
    add(x, x.currency());
  for (const auto& entry : whole.records().entries())
    if (entry.entry() >= pending.first_entry())
      *state.mutable_records()->add_entries() = entry;
    else
      for (const auto& part : entry.parts())
        add(part, entry.currency());
  for (const auto& [team, amounts] : balances)
    for (const auto& [currency, amount] : amounts) {
      auto& forward = *state.mutable_records()->add_brought_forward();
      forward.set_team(std::string{team});
      forward.set_currency(std::string{currency});
      forward.set_amount(amount);
    }
  return state;
}

} // namespace

void add_headings(uint32_t first_new_entry, const club_accounts& accounts, bookkeeper& books) {
  int late = 0;
  std::map<bool, uint32_t> letterheads;
  for (const auto& entry : books.records().entries()) {
    const bool is_new = entry.entry() >= first_new_entry;
    if (!lacks_heading(entry) || (!is_new && ++late > max_late_headings))
      continue;
    if (!letterheads.contains(is_new))
      letterheads[is_new] = letterhead_number(is_new, books);
    add_heading(entry, letterheads[is_new], accounts, books);
  }
}

decided<TreasuryEvent> complete_headings(const TreasuryState& state, const PendingHeadings& pending,
                                         const LeagueTeamList& directory, const header& head) {
  bookkeeper books{state_for_headings(state, pending, directory), head};
  const club_accounts accounts{books.records(), directory};
  const auto is_pending = [&pending](const MoneyEntry& x) {
    return x.entry() <= pending.last_entry() && lacks_heading(x);
  };
  for (const auto* entry : books.entries_after(MoneyEntry::default_instance(), is_pending)) {
    add_heading(*entry, letterhead_number(true, books), accounts, books);
    pay_from_club_credit(*entry, accounts, books);
  }
  auto result = books.finish();
  // A full treasury has no room to move credit, and the headings are added with its next command.
  if (!result)
    result = decision<TreasuryEvent>{};
  result->events.emplace_back().mutable_resumed()->set_command(headings_tag);
  request_headings(state.records(), pending.last_entry() + 1, head, *result);
  return result;
}

} // namespace touchline::actors
