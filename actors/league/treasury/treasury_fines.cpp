// The fines that teams report to the treasury, and the treasurer's decisions on proposed ones.
#include "actors/league/treasury/bookkeeper.hpp"
#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/treasury.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

MoneyEntry entry_of_fine(const TeamFine& fine) {
  auto entry = entry_for(MoneyEntry::FINE, fine.team(), fine.amount());
  if (fine.has_cause())
    *entry.mutable_cause() = fine.cause();
  else
    entry.set_title(fine.reason());
  return entry;
}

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

void end_proposal(uint32_t number, bookkeeper& books) {
  TreasuryEvent event;
  event.set_proposal_ended(number);
  books.record(std::move(event));
}

void refund_fine(MoneyEntry refund, bookkeeper& books) {
  for (const auto& proposal : books.records().proposed())
    if (is_refund_of(refund, entry_of_fine(proposal.terms()), books.records()))
      return end_proposal(proposal.fine(), books);
  const MoneyEntry* fine = nullptr;
  for (const auto& entry : books.records().entries())
    if (is_refund_of(refund, entry, books.records()) && (!fine || entry.reversed_by() == 0))
      fine = &entry;
  // It refunds part of a fine, or one from an earlier release.
  if (!fine)
    return books.enter(std::move(refund));
  TreasuryEvent event;
  event.set_fine_withdrawn(fine->entry());
  if (fine->reversed_by() == 0)
    books.reverse(*fine, {});
  books.record(std::move(event));
}

void take_reported_fine(const TeamFine& fine, bookkeeper& books) {
  if (!fine.cause().proposed())
    books.note_booked_fine(fine.team(), fine.amount());
  if (fine.amount().minor_units() < 0)
    refund_fine(entry_of_fine(fine), books);
  else if (fine.cause().proposed())
    books.propose(fine);
  else
    books.enter(entry_of_fine(fine));
}

/// A new fine does not depend on earlier entries, so its cost must not grow with them.
TreasuryState state_for_report(const TreasuryState& whole, const LedgerReport& report) {
  if (report.fine().amount().minor_units() < 0 || !report.to_team().empty())
    return whole;
  TreasuryState part;
  *part.mutable_records()->mutable_settings() = whole.records().settings();
  *part.mutable_records()->mutable_teams() = whole.records().teams();
  *part.mutable_records()->mutable_proposed() = whole.records().proposed();
  part.set_time_zone(whole.time_zone());
  part.set_invoices(whole.invoices());
  part.set_receipts(whole.receipts());
  part.set_adjustments(whole.adjustments());
  part.set_proposals(whole.proposals());
  part.set_entry_bytes(whole.entry_bytes());
  part.set_turnover(whole.turnover());
  return part;
}

} // namespace

decided<TreasuryEvent> treasury::decide(const state& present, const LedgerReport& message,
                                        const header& head) {
  bookkeeper books{state_for_report(present, message), head};
  auto team = books.enrol(message.team(), message.name());
  const bool has_just_moved = team.to_team().empty() && !message.to_team().empty();
  team.set_reported(true);
  team.set_to_league(message.to_league());
  team.set_to_team(message.to_team());
  if (has_just_moved && !present.records().entries().empty())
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
        books.enter(entry_of_fine(proposal->terms()));
        end_proposal(number, books);
        continue;
      }
      event dismissal;
      (*dismissal.mutable_proposed() = *proposal).set_dismissed(true);
      books.record(std::move(dismissal));
    }
  auto result = books.finish();
  if (result)
    result->answer_with(books.entered());
  return result;
}

} // namespace touchline::actors
