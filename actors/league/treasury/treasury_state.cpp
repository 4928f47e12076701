#include "actors/league/treasury/treasury_state.hpp"

#include "actors/league/team_manager/team_limits.hpp"
#include "actors/league/treasury/club_accounts.hpp"
#include "actors/league/treasury/year_ends.hpp"
#include "messages/runtime/event_checks.hpp"

#include <algorithm>
#include <cstdlib>

namespace touchline::actors {

namespace {

MoneyEntry& entry_in_event(TreasuryState& state, uint32_t number) {
  auto& entries = *state.mutable_records()->mutable_entries();
  const auto at = std::ranges::lower_bound(entries, number, {}, &MoneyEntry::entry);
  if (at != entries.end() && at->entry() == number)
    return *at;
  return item_of_event(entries, number, &MoneyEntry::entry);
}

void count_document(TreasuryState& state, const MoneyEntry& entry) {
  DocumentNumbers unused;
  auto& issued = state.has_issued() ? *state.mutable_issued() : unused;
  if (entry.kind() == MoneyEntry::CREDIT_MOVED) {
    state.set_entry_offset(state.entry_offset() + 1);
  } else if (is_invoice(entry)) {
    state.set_invoices(state.invoices() + 1);
    issued.set_invoice(state.invoices());
  } else if (is_receipt(entry)) {
    state.set_receipts(state.receipts() + 1);
    issued.set_receipt(state.receipts());
  } else {
    state.set_adjustments(state.adjustments() + 1);
    issued.set_adjustment(state.adjustments());
  }
}

int64_t sum_of_last_numbers(const TreasuryState& state) {
  return int64_t{state.invoices()} + state.receipts() + state.adjustments();
}

void set_last_numbers(TreasuryState& state, const DocumentNumbers& last) {
  const auto last_entry = last_entry_of(state);
  if (!state.has_issued())
    *state.mutable_issued() = last_numbers_of(state);
  state.set_invoices(last.invoice());
  state.set_receipts(last.receipt());
  state.set_adjustments(last.adjustment());
  state.set_entry_offset(last_entry - sum_of_last_numbers(state));
  state.clear_numbers_in_doubt();
}

void continue_numbers(TreasuryState& state, DocumentNumbers last) {
  last.set_invoice(std::max(last.invoice(), state.invoices()));
  last.set_receipt(std::max(last.receipt(), state.receipts()));
  last.set_adjustment(std::max(last.adjustment(), state.adjustments()));
  set_last_numbers(state, last);
  state.clear_issued();
}

void apply_heading(TreasuryState& state, const MoneyEntry& headed) {
  auto& entry = entry_in_event(state, headed.entry());
  const auto before = entry.ByteSizeLong();
  *entry.mutable_heading() = headed.heading();
  for (int i = 0; i < std::min(entry.parts_size(), headed.parts_size()); ++i)
    entry.mutable_parts(i)->set_name(headed.parts(i).name());
  state.set_entry_bytes(state.entry_bytes() + entry.ByteSizeLong() - before);
}

void apply_entry(TreasuryState& state, const MoneyEntry& entry) {
  if (entry.reverses() != 0) {
    auto& reversed = entry_in_event(state, entry.reverses());
    if (!entry.partial())
      reversed.set_reversed_by(entry.entry());
  }
  if (entry.reinstates() != 0)
    entry_in_event(state, entry.reinstates()).clear_reversed_by();
  *state.mutable_records()->add_entries() = entry;
  state.set_entry_bytes(state.entry_bytes() + entry.ByteSizeLong());
  state.set_turnover(std::min<uint64_t>(state.turnover(), max_balance)
                     + static_cast<uint64_t>(std::abs(entry_amount(entry))));
  count_document(state, entry);
}

template <class Item, class Key>
void replace_or_add(google::protobuf::RepeatedPtrField<Item>& all, const Item& item, Key key) {
  const auto at = std::ranges::find(all, (item.*key)(), key);
  (at == all.end() ? *all.Add() : *at) = item;
}

template <class Item, class Value, class Key>
void remove_first(google::protobuf::RepeatedPtrField<Item>& all, const Value& value, Key key) {
  if (const auto at = std::ranges::find(all, value, key); at != all.end())
    all.erase(at);
}

void apply_fine_withdrawal(TreasuryState& state, const WithdrawnFine& fine) {
  if (fine.has_proposal())
    remove_first(*state.mutable_records()->mutable_proposed(), fine.proposal().fine(),
                 &ProposedFine::fine);
  else if (auto& entry = entry_in_event(state, fine.entry()); entry_amount(entry) > 0)
    entry.set_withdrawn(true);
  *state.add_withdrawn() = fine;
  state.set_entry_bytes(state.entry_bytes() + fine.ByteSizeLong());
}

void apply_fine_reinstatement(TreasuryState& state, uint32_t index) {
  auto& all = *state.mutable_withdrawn();
  const auto at
    = all.begin() + size_in_event(size_t{index} + 1, static_cast<size_t>(all.size())) - 1;
  if (at->has_proposal()) {
    auto& proposed = *state.mutable_records()->mutable_proposed();
    *proposed.Add() = at->proposal();
    std::sort(proposed.pointer_begin(), proposed.pointer_end(),
              [](const auto* a, const auto* b) { return a->fine() < b->fine(); });
  } else {
    entry_in_event(state, at->entry()).clear_withdrawn();
  }
  state.set_entry_bytes(state.entry_bytes()
                        - std::min<uint64_t>(state.entry_bytes(), at->ByteSizeLong()));
  all.erase(at);
}

} // namespace

void apply_treasury_event(TreasuryState& state, const TreasuryEvent& event) {
  auto& records = *state.mutable_records();
  switch (event.event_case()) {
    case TreasuryEvent::kEntered:
      apply_entry(state, event.entered());
      break;
    case TreasuryEvent::kConfigured:
      *records.mutable_settings() = event.configured();
      break;
    case TreasuryEvent::kTeamSaved:
      replace_or_add(*records.mutable_teams(), event.team_saved(), &TreasuryTeam::team);
      break;
    case TreasuryEvent::kProposed:
      replace_or_add(*records.mutable_proposed(), event.proposed(), &ProposedFine::fine);
      state.set_proposals(std::max(state.proposals(), event.proposed().fine()));
      break;
    case TreasuryEvent::kProposalEnded:
      remove_first(*records.mutable_proposed(), event.proposal_ended(), &ProposedFine::fine);
      break;
    case TreasuryEvent::kFineWithdrawn:
      entry_in_event(state, event.fine_withdrawn()).set_withdrawn(true);
      break;
    case TreasuryEvent::kWithdrawn:
      apply_fine_withdrawal(state, event.withdrawn());
      break;
    case TreasuryEvent::kReinstated:
      apply_fine_reinstatement(state, event.reinstated());
      break;
    case TreasuryEvent::kWaits:
      *state.add_waiting() = event.waits();
      break;
    case TreasuryEvent::kResumed:
      remove_first(*state.mutable_waiting(), event.resumed().command(), &TreasuryCommand::command);
      break;
    case TreasuryEvent::kTimeZone:
      state.set_time_zone(event.time_zone());
      break;
    case TreasuryEvent::kLeagueName:
      state.set_league_name(event.league_name());
      break;
    case TreasuryEvent::kLetterheadAdded:
      *records.add_letterheads() = event.letterhead_added();
      state.set_entry_bytes(state.entry_bytes() + event.letterhead_added().ByteSizeLong());
      break;
    case TreasuryEvent::kHeaded:
      apply_heading(state, event.headed());
      break;
    case TreasuryEvent::kYearClosed:
      apply_year_closing(state, event.year_closed());
      break;
    case TreasuryEvent::kRenumbered:
      set_last_numbers(state, event.renumbered());
      break;
    case TreasuryEvent::kRestored:
      state.set_numbers_in_doubt(true);
      break;
    case TreasuryEvent::kNumbersContinued:
      continue_numbers(state, event.numbers_continued());
      break;
    case TreasuryEvent::EVENT_NOT_SET:
      break;
  }
}

uint32_t last_entry_of(const TreasuryState& state) {
  return static_cast<uint32_t>(sum_of_last_numbers(state) + state.entry_offset());
}

DocumentNumbers last_numbers_of(const TreasuryState& state) {
  DocumentNumbers last;
  last.set_invoice(state.invoices());
  last.set_receipt(state.receipts());
  last.set_adjustment(state.adjustments());
  return last;
}

DocumentNumbers next_numbers_of(const TreasuryState& state) {
  DocumentNumbers next;
  next.set_invoice(state.invoices() + 1);
  next.set_receipt(state.receipts() + 1);
  next.set_adjustment(state.adjustments() + 1);
  return next;
}

size_t treasury_bytes(const TreasuryState& state) {
  auto bytes = state.entry_bytes();
  for (const auto& proposal : state.records().proposed())
    bytes += proposal.ByteSizeLong();
  return bytes;
}

TreasuryState without_entries(const TreasuryState& whole) {
  TreasuryState part;
  auto& records = *part.mutable_records();
  *records.mutable_settings() = whole.records().settings();
  *records.mutable_teams() = whole.records().teams();
  *records.mutable_proposed() = whole.records().proposed();
  *records.mutable_closed_years() = whole.records().closed_years();
  if (!whole.records().letterheads().empty())
    *records.add_letterheads() = *whole.records().letterheads().rbegin();
  for (const auto& command : whole.waiting())
    if (command.has_headings())
      *part.add_waiting() = command;
  part.set_time_zone(whole.time_zone());
  part.set_league_name(whole.league_name());
  part.set_invoices(whole.invoices());
  part.set_receipts(whole.receipts());
  part.set_adjustments(whole.adjustments());
  part.set_entry_offset(whole.entry_offset());
  part.set_proposals(whole.proposals());
  part.set_entry_bytes(whole.entry_bytes());
  part.set_turnover(whole.turnover());
  return part;
}

} // namespace touchline::actors
