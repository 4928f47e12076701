#include "actors/league/compatibility/old_accounts.hpp"

#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/write_offs.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

bool is_same_or_merged(const std::string& fined, const std::string& team, const Treasury& records) {
  return fined == team || std::ranges::any_of(records.teams(), [&](const TreasuryTeam& x) {
           return x.team() == fined && x.merged_into() == team;
         });
}

/// A match's date and opponents can change between a fine and its refund.
bool is_refund_of(const MoneyEntry& refund, const MoneyEntry& fine, const Treasury& records) {
  const auto& a = refund.cause();
  const auto& b = fine.cause();
  return fine.kind() == MoneyEntry::FINE && fine.reverses() == 0 && !fine.withdrawn()
         && refund.title() == fine.title() && refund.currency() == fine.currency()
         && entry_amount(refund) == -entry_amount(fine) && a.offence() == b.offence()
         && a.league() == b.league() && a.season() == b.season() && a.number() == b.number()
         && is_same_or_merged(fine.parts(0).team(), refund.parts(0).team(), records);
}

} // namespace

const MoneyEntry* fine_with_amount_of(const TeamFine& refund, const Treasury& records) {
  const auto credit = entry_of_fine(refund);
  // History names a fine that has an ID, so its undo, which has a revision, means one without.
  const auto rank = [&refund](const MoneyEntry& x) {
    const bool is_open = x.reversed_by() == 0;
    const bool is_old = x.fine_id() == 0;
    return refund.has_revision() ? std::pair{is_old, is_open} : std::pair{is_open, is_old};
  };
  const MoneyEntry* fine = nullptr;
  for (const auto& entry : records.entries())
    if (is_refund_of(credit, entry, records)
        && (!fine || rank(entry) > rank(*fine)
            || (rank(entry) == rank(*fine) && entry.reversed_by() == 0)))
      fine = &entry;
  return fine;
}

void refund_by_amount(const TeamFine& refund, bookkeeper& books) {
  auto credit = entry_of_fine(refund);
  TreasuryEvent event;
  for (const auto& proposal : books.records().proposed())
    if (is_refund_of(credit, entry_of_proposal(proposal), books.records())) {
      event.set_proposal_ended(proposal.fine());
      return books.record(std::move(event));
    }
  const auto* fine = fine_with_amount_of(refund, books.records());
  // It refunds part of a fine, or one from before the accounts.
  if (!fine) {
    books.enter(std::move(credit));
    return;
  }
  event.set_fine_withdrawn(fine->entry());
  if (fine->reversed_by() == 0)
    reverse_entry(*fine, {}, books);
  books.record(std::move(event));
}

} // namespace touchline::actors
