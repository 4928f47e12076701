// The fines that teams report to the treasury, and the treasurer's decisions on proposed ones.
#include "actors/league/compatibility/old_accounts.hpp"
#include "actors/league/treasury/bookkeeper.hpp"
#include "actors/league/treasury/fine_withdrawals.hpp"
#include "actors/league/treasury/treasury.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

/// Only an undo or a correction sends a fine that has neither a new key nor a new ID.
bool may_be_reissued(const TeamFine& fine, const header& head) {
  return head.allows(5) && fine.amount().minor_units() > 0
         && (fine.has_cause() ? fine.cause().reissued() : fine.id() == 0);
}

/// Charges or proposes what is left of a fine after `waived`.
void issue_fine(TeamFine fine, int64_t waived, bookkeeper& books) {
  ProposedFine proposal;
  proposal.set_waived(std::min(waived, fine.amount().minor_units()));
  fine.mutable_amount()->set_minor_units(fine.amount().minor_units() - proposal.waived());
  // If nothing is left, a dismissed proposal stands for the fine, so that its refund finds it.
  proposal.set_dismissed(fine.amount().minor_units() == 0);
  const bool is_charged = !fine.cause().proposed() && !proposal.dismissed();
  *proposal.mutable_terms() = std::move(fine);
  if (is_charged)
    books.enter(entry_of_proposal(proposal));
  else
    books.propose(std::move(proposal));
}

void take_reported_fine(const TeamFine& fine, bookkeeper& books) {
  if (!fine.cause().proposed())
    books.note_booked_fine(fine.team(), fine.amount());
  if (fine.amount().minor_units() < 0)
    return books.head().allows(5) ? withdraw_fine(fine, books) : refund_by_amount(fine, books);
  if (!may_be_reissued(fine, books.head()))
    return issue_fine(fine, 0, books);
  if (!reinstate_fine(fine, books) && fine.undoes() == 0)
    issue_fine(fine, waived_under_key(fine, books), books);
}

/// A new fine does not depend on earlier entries, so its cost must not grow with them.
TreasuryState state_for_report(const TreasuryState& whole, const LedgerReport& report,
                               const header& head) {
  if (report.fine().amount().minor_units() < 0 || may_be_reissued(report.fine(), head)
      || !report.to_team().empty())
    return whole;
  return without_entries(whole);
}

} // namespace

decided<TreasuryEvent> treasury::decide(const state& present, const LedgerReport& message,
                                        const header& head) {
  bookkeeper books{state_for_report(present, message, head), head};
  auto team = books.enrol(message.team(), message.name());
  const bool has_just_moved = team.to_team().empty() && !message.to_team().empty();
  team.set_reported(true);
  team.set_to_league(message.to_league());
  team.set_to_team(message.to_team());
  if (has_just_moved && last_entry_of(present) > 0)
    books.forward_bank_details(team);
  books.save(std::move(team));
  for (const auto& amount : message.earlier_fines()) {
    books.note_booked_fine(message.team(), amount);
    books.enter(entry_for(MoneyEntry::EARLIER_FINES, message.team(), amount));
  }
  if (message.fine().amount().minor_units() != 0)
    take_reported_fine(message.fine(), books);
  return books.finish();
}

decided<TreasuryEvent> treasury::decide(const state& present, const FineDecide& message,
                                        const header& head) {
  bookkeeper books{present, head};
  for (const auto* numbers : {&message.issue(), &message.dismiss()})
    for (const auto number : *numbers) {
      const auto& all = books.records().proposed();
      const auto proposal = std::ranges::find(all, number, &ProposedFine::fine);
      if (proposal == all.end() || proposal->dismissed())
        return refuse(CONFLICT, phrase("money.fine-not-proposed",
                                       "Fine {number} is not awaiting a decision. Reload the list.",
                                       {{"number", number}}));
      if (numbers == &message.issue()) {
        books.enter(entry_of_proposal(*proposal));
        event approval;
        approval.set_proposal_ended(number);
        books.record(std::move(approval));
        continue;
      }
      event dismissal;
      (*dismissal.mutable_proposed() = *proposal).set_dismissed(true);
      books.record(std::move(dismissal));
    }
  return books.finish_with_entries();
}

} // namespace touchline::actors
