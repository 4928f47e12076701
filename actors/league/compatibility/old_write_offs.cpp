#include "actors/league/compatibility/old_write_offs.hpp"

#include "actors/league/treasury/club_accounts.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

void replace_team_write_offs(const MoneyEntry& charge, const MoneyEntry::Part& charged,
                             bookkeeper& books) {
  auto credit = std::min(charged.amount(), -books.balance(charged.team(), charge.currency()));
  for (auto number = static_cast<uint32_t>(books.records().entries_size());
       credit > 0 && number > charge.entry(); --number) {
    const auto& old = books.entry(number);
    const auto share = std::ranges::find(old.parts(), charged.team(), &MoneyEntry::Part::team);
    if (old.kind() != MoneyEntry::WRITE_OFF || !is_in_force(old)
        || old.currency() != charge.currency() || share == old.parts().end())
      continue;
    const auto released = std::min(credit, -share->amount());
    credit -= released;
    auto reduced = old;
    reduced.clear_date();
    add_part(reduced, charged.team(), released);
    auto& parts = *reduced.mutable_parts();
    if (const auto at = std::ranges::find(parts, 0, &MoneyEntry::Part::amount); at != parts.end())
      parts.erase(at);
    books.enter(books.opposite_of(old));
    if (!parts.empty())
      books.enter(std::move(reduced));
  }
}

} // namespace

void replace_write_offs(const MoneyEntry& charge, bookkeeper& books) {
  for (const auto& part : charge.parts())
    replace_team_write_offs(charge, part, books);
}

} // namespace touchline::actors
