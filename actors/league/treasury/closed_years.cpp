#include "actors/league/treasury/closed_years.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/heading_requests.hpp"
#include "actors/league/treasury/treasury_limits.hpp"
#include "actors/league/treasury/year_ends.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <vector>

namespace touchline::actors {

namespace {

std::string date_years_before(const std::string& date, int years) {
  constexpr int days_in_leap_year = 366;
  return date_after_days(date, -years * days_in_leap_year);
}

refusal closed_up_to(const std::string& date) {
  return {CONFLICT, phrase("money.closed-date",
                           "The accounts are closed up to {date, date}. Enter a later date.",
                           {{"date", date}})};
}

/// Entries that refer to each other, such as an invoice and its credit note. They leave together.
class entry_families {
public:
  explicit entry_families(const Treasury& records) {
    for (const auto& x : records.entries()) {
      for (const auto other : {x.reverses(), x.reinstates(), x.follows(), x.applies_to()})
        join(x.entry(), other);
      for (const auto& part : x.parts())
        for (const auto& charge : part.charges())
          join(x.entry(), charge.entry());
    }
  }

  /// The number of the first entry of an entry's family.
  uint32_t first_of(uint32_t entry) const {
    for (auto at = earlier_.find(entry); at != earlier_.end(); at = earlier_.find(entry))
      entry = at->second;
    return entry;
  }

private:
  void join(uint32_t entry, uint32_t other) {
    if (other == 0)
      return;
    const auto a = first_of(entry);
    const auto b = first_of(other);
    if (a != b)
      earlier_[std::max(a, b)] = std::min(a, b);
  }

  std::map<uint32_t, uint32_t> earlier_;
};

struct entry_family {
  std::vector<const MoneyEntry*> entries;
  /// It has an unpaid charge, an entry after the closing date, or a document without a heading.
  bool is_open = false;
  /// It has a fine whose undo must not be refunded in full.
  bool has_changed_fine = false;
  bool has_recent_fee = false;
};

/// Unpaid now or at the year's end, by the club or by the team alone. A later payment can bounce,
/// and a team can leave its club.
std::set<uint32_t> unpaid_entries(const Treasury& records, const LeagueTeamList& directory,
                                  const std::string& date) {
  const auto at_year_end = records_until(records, date);
  std::set<uint32_t> out;
  const auto add = [&out](const Treasury& from, const LeagueTeamList& teams) {
    const club_accounts accounts{from, teams};
    for (const auto& currency : currencies_of(from))
      for (const auto& statement : accounts.statements(currency, {}))
        for (const auto& line : statement.lines())
          if (line.unpaid() > 0)
            out.insert(line.entry().entry());
  };
  for (const auto* teams : {&directory, &LeagueTeamList::default_instance()}) {
    add(records, *teams);
    add(at_year_end, *teams);
  }
  return out;
}

/// The teams with a write-off from before release 0.5.0, which may cover any of their fines.
std::set<std::string> teams_with_old_write_offs(const Treasury& records) {
  std::set<std::string> out;
  for (const auto& x : records.entries())
    for (const auto& part : x.parts())
      if (x.kind() == MoneyEntry::WRITE_OFF && is_in_force(x) && part.charges().empty())
        out.insert(part.team());
  return out;
}

bool changes_a_fine(const MoneyEntry& x, const std::set<std::string>& written_off) {
  const auto is_written_off = [&](const auto& part) { return written_off.contains(part.team()); };
  return x.kind() == MoneyEntry::WRITE_OFF
         || (x.kind() == MoneyEntry::FINE
             && (!is_invoice(x) || x.waived() != 0
                 || std::ranges::any_of(x.parts(), is_written_off)));
}

std::vector<uint32_t> entries_to_keep(const Treasury& records, const LeagueTeamList& directory,
                                      const YearClosing& closing) {
  const entry_families related{records};
  const auto unpaid = unpaid_entries(records, directory, closing.date());
  const auto written_off = teams_with_old_write_offs(records);
  const auto year_before = date_years_before(closing.date(), 1);
  std::map<uint32_t, entry_family> families;
  for (const auto& x : records.entries()) {
    auto& family = families[related.first_of(x.entry())];
    family.entries.push_back(&x);
    family.is_open |= x.date() > closing.date() || unpaid.contains(x.entry()) || lacks_heading(x);
    family.has_changed_fine |= x.date() > closing.forgets_until() && changes_a_fine(x, written_off);
    family.has_recent_fee
      |= x.kind() == MoneyEntry::FEE && is_invoice(x) && is_in_force(x) && x.date() > year_before;
  }
  // Newest first, but fines before fees, because forgetting a changed fine can cost money.
  std::vector<const entry_family*> by_priority;
  for (const auto& family : families | std::views::values | std::views::reverse)
    if (family.is_open || family.has_changed_fine || family.has_recent_fee)
      by_priority.push_back(&family);
  std::ranges::stable_partition(by_priority, &entry_family::has_changed_fine);
  std::vector<uint32_t> kept;
  size_t remembered_bytes = 0;
  for (const auto* family : by_priority) {
    if (!family->is_open && remembered_bytes > max_remembered_bytes)
      continue;
    for (const auto* x : family->entries) {
      remembered_bytes += family->is_open ? 0 : x->ByteSizeLong();
      if (x->date() <= closing.date())
        kept.push_back(x->entry());
    }
  }
  std::ranges::sort(kept);
  return kept;
}

} // namespace

std::optional<refusal> check_open_date(const std::string& date, bool has_bank_line,
                                       const bookkeeper& books) {
  const auto closed = closed_until(books.records());
  if (date.empty() || date > closed || date >= books.today()
      || (has_bank_line && date > date_years_before(closed, remembered_money_years)))
    return std::nullopt;
  return closed_up_to(closed);
}

tl::expected<ClosedYear, refusal> close_year(const MoneyClose& request,
                                             const LeagueTeamList& directory, bookkeeper& books) {
  if (const auto closed = closed_until(books.records()); request.date() <= closed)
    return tl::unexpected{closed_up_to(closed)};
  TreasuryEvent event;
  auto& closing = *event.mutable_year_closed();
  closing.set_date(request.date());
  closing.set_forgets_until(date_years_before(request.date(), remembered_money_years));
  const auto proposals = books.state().proposals();
  closing.set_forgets_proposals(proposals - std::min(proposals, remembered_proposals));
  const auto kept = entries_to_keep(books.records(), directory, closing);
  closing.mutable_kept()->Add(kept.begin(), kept.end());
  const auto before = books.records().entries_size();
  books.record(std::move(event));
  ClosedYear reply;
  reply.set_date(request.date());
  reply.set_archived(static_cast<uint32_t>(before - books.records().entries_size()));
  return reply;
}

} // namespace touchline::actors
