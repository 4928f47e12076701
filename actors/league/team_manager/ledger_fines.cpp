#include "actors/league/team_manager/ledger_fines.hpp"

#include "league/files/formats/currency.hpp"
#include "messages/runtime/event_checks.hpp"

#include <algorithm>
#include <cstdlib>

namespace touchline::actors {

const ManualFine* find_manual_fine(const TeamState& state, uint32_t id) {
  const auto at = std::ranges::find(state.manual_fines(), id, &ManualFine::id);
  return at == state.manual_fines().end() ? nullptr : &*at;
}

uint32_t id_for_fine(const TeamState& state, const TeamFine& request) {
  // Only History's undo has a revision. For a record without an ID, it cannot name the fine.
  if (request.amount().minor_units() <= 0 || request.undoes() != 0 || request.has_revision())
    return 0;
  return state.manual_fines().empty() ? 1 : state.manual_fines().rbegin()->id() + 1;
}

std::optional<refusal> check_fine_undo(const TeamState& state, const TeamFine& request) {
  if (request.undoes() == 0)
    return std::nullopt;
  const auto* fine = find_manual_fine(state, request.undoes());
  if (!fine)
    return refusal{NOT_FOUND, phrase("team.fine-unknown",
                                     "This fine is unknown, or too old to undo. Reverse it in the "
                                     "club's statement instead.")};
  const auto& amount = fine->amount();
  if (std::abs(request.amount().minor_units()) != amount.minor_units()
      || request.amount().currency() != amount.currency())
    return refusal{
      INVALID_ARGUMENT,
      phrase("team.fine-other-amount", "This fine is for {amount}. Use that amount to undo it.",
             {{"amount", league::currency_phrase(amount.minor_units(), amount.currency())}})};
  const bool is_refund = request.amount().minor_units() < 0;
  if (is_refund && (fine->undone() || fine->reversed()))
    return refusal{CONFLICT, phrase("team.fine-reversed", "This fine has already been reversed.")};
  if (!is_refund && !fine->undone())
    return refusal{CONFLICT, phrase("team.fine-not-undone",
                                    "This fine has not been undone, so it cannot be reinstated.")};
  return std::nullopt;
}

void store_manual_fine(TeamState& state, const TeamFine& fine) {
  auto& all = *state.mutable_manual_fines();
  if (fine.undoes() != 0)
    item_of_event(all, fine.undoes(), &ManualFine::id).set_undone(fine.amount().minor_units() < 0);
  if (fine.id() == 0)
    return;
  auto& added = *all.Add();
  added.set_id(fine.id());
  *added.mutable_amount() = fine.amount();
  if (all.size() > max_undoable_fines)
    all.erase(all.begin());
}

void store_fine_reversal(TeamState& state, const ManualFine& fine) {
  item_of_event(*state.mutable_manual_fines(), fine.id(), &ManualFine::id)
    .set_reversed(fine.reversed());
}

} // namespace touchline::actors
