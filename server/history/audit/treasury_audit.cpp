#include "server/history/audit/treasury_audit.hpp"

#include "actors/league/treasury/club_accounts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <tuple>
#include <utility>

namespace touchline::server {

namespace {

bool is_valid_reversal(const MoneyEntry& entry, const Treasury& records) {
  const auto* found = actors::find_entry(records, entry.reverses());
  if (!found)
    return false;
  const auto& original = *found;
  if (entry.partial())
    return original.kind() == MoneyEntry::WRITE_OFF
           && std::ranges::all_of(entry.parts(), [&original](const auto& x) {
                const auto whole
                  = std::ranges::find(original.parts(), x.team(), &MoneyEntry::Part::team);
                return whole != original.parts().end() && x.amount() <= -whole->amount();
              });
  // The original no longer names a reversal that was itself reversed.
  return (original.reversed_by() == entry.entry()) == (entry.reversed_by() == 0)
         && std::ranges::equal(entry.parts(), original.parts(), [](const auto& a, const auto& b) {
              return a.team() == b.team() && a.amount() == -b.amount();
            });
}

/// No more than a charge can be written off or credited, and nothing once it is reversed.
void audit_write_offs(const Treasury& records, std::vector<std::string>& problems) {
  std::map<uint32_t, int64_t> written_off;
  for (const auto& entry : records.entries())
    for (const auto& part : entry.parts())
      for (const auto& charge : part.charges())
        if (entry.kind() != MoneyEntry::PAYMENT)
          written_off[charge.entry()] -= charge.amount();
  for (const auto& entry : records.entries())
    if (const auto at = written_off.find(entry.entry()); at != written_off.end()) {
      const auto most = actors::is_in_force(entry) ? actors::entry_amount(entry) : 0;
      if (at->second < 0 || at->second > most)
        problems.push_back("The write-offs of " + entry.document() + " do not match its amount.");
    }
}

} // namespace

bool is_account_kind(const std::string& kind) {
  constexpr std::array kinds{MoneyEntry::FEE, MoneyEntry::PAYMENT, MoneyEntry::REFUND,
                             MoneyEntry::WRITE_OFF};
  return std::ranges::count(kinds, kind, actors::ledger_kind_of) > 0;
}

void audit_treasury(const Treasury& records, const std::map<std::string, TeamDetails>& teams,
                    const std::function<bool(const std::string&)>& is_in_transit,
                    std::vector<std::string>& problems) {
  // By team, kind and currency. A ledger has the opposite sign, so each sum should be 0.
  std::map<std::tuple<std::string, std::string, std::string>, int64_t> sums;
  for (const auto& entry : records.entries()) {
    if (entry.reverses() != 0 && !is_valid_reversal(entry, records))
      problems.push_back("The reversal " + entry.document() + " does not match its entry.");
    if (const auto kind = actors::ledger_kind_of(entry.kind()); !kind.empty())
      for (const auto& part : entry.parts())
        sums[{part.team(), kind, entry.currency()}] += part.amount();
  }
  for (const auto& x : records.brought_forward())
    if (const auto kind = actors::ledger_kind_of(x.kind()); !kind.empty())
      sums[{x.team(), kind, x.currency()}] += x.amount();
  audit_write_offs(records, problems);
  std::set<std::string> reported;
  for (const auto& team : records.teams())
    if (team.reported())
      reported.insert(team.team());
  for (const auto& [key, team] : teams)
    for (const auto& total : team.totals())
      if (is_account_kind(total.kind()) || (total.kind() == "fine" && reported.contains(key)))
        sums[{key, total.kind(), total.amount().currency()}] += total.amount().minor_units();
  for (const auto& [key, sum] : sums)
    if (const auto& [team, kind, currency] = key; sum != 0 && !is_in_transit(team))
      problems.push_back(
        fmt::format("The ledger of {} and its club's account differ by {} minor units of {} in "
                    "entries of the kind \"{}\".",
                    team, sum, currency, kind));
}

} // namespace touchline::server
