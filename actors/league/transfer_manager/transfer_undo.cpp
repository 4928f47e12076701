#include "actors/league/transfer_manager/transfer_undo.hpp"

#include <algorithm>
#include <ranges>

namespace touchline::actors {

namespace {

bool has_same_fee(const TransferDetails& a, const TransferDetails& b) {
  return a.fee().minor_units() == b.fee().minor_units()
         && (a.fee().minor_units() == 0 || a.fee().currency() == b.fee().currency());
}

/// A request for a player from outside the league has no key.
bool has_same_player(const TransferDetails& opposite, const TransferDetails& done) {
  const auto& a = opposite.player();
  const auto& b = done.player();
  if (!opposite.from_team().empty())
    return a.player() == b.player();
  return a.name() == b.name() && a.date_of_birth() == b.date_of_birth()
         && a.shirt_number() == b.shirt_number();
}

bool is_opposite_of(const TransferDetails& opposite, const TransferDetails& done) {
  return opposite.from_team() == done.to_team() && opposite.to_team() == done.from_team()
         && opposite.date() == done.date() && has_same_fee(opposite, done)
         && has_same_player(opposite, done);
}

/// Null if the transfer was cancelled, or began before revision 5.
const UndoableTransfer* find_undoable(const TransferManagerState& state,
                                      const std::string& transfer) {
  const auto at = std::ranges::find(state.undoable(), transfer, &UndoableTransfer::transfer);
  return at == state.undoable().end() ? nullptr : &*at;
}

bool was_retraction(const UndoableTransfer& transfer) {
  return transfer.has_undo() && !transfer.undo().reinstates();
}

bool is_being_undone(const TransferManagerState& state, const std::string& transfer) {
  return std::ranges::any_of(
    state.open(), [&transfer](const OpenTransfer& x) { return x.undoes().transfer() == transfer; });
}

} // namespace

void link_to_undone(const TransferManagerState& state, OpenTransfer& opposite) {
  for (const auto& done : state.closed() | std::views::reverse) {
    if (!is_opposite_of(opposite.details(), done))
      continue;
    const auto* known = find_undoable(state, done.transfer());
    if (!known || known->undone() || is_being_undone(state, done.transfer()))
      continue;
    *opposite.mutable_undoes() = *known;
    opposite.mutable_details()->mutable_player()->set_player(done.player().player());
    return;
  }
}

TransferUndo undo_of(const OpenTransfer& transfer) {
  const auto& undone = transfer.undoes();
  TransferUndo result;
  result.set_transfer(undone.has_undo() ? undone.undo().transfer() : undone.transfer());
  result.set_reinstates(was_retraction(undone));
  result.set_squad_position(undone.squad_position());
  return result;
}

bool is_retraction(const OpenTransfer& transfer) {
  return transfer.has_undoes() && !was_retraction(transfer.undoes());
}

bool is_in_force(const TransferManagerState& state, const std::string& transfer) {
  const auto* known = find_undoable(state, transfer);
  return !known || !(known->undone() || was_retraction(*known));
}

const TransferSide& counted_buyer(const OpenTransfer& transfer) {
  return transfer.has_undoes() ? transfer.undoes().seller() : transfer.buyer();
}

const TransferSide& counted_seller(const OpenTransfer& transfer) {
  return transfer.has_undoes() ? transfer.undoes().buyer() : transfer.seller();
}

void remember_undoable(TransferManagerState& state, const OpenTransfer& completed) {
  if (!completed.undoable())
    return;
  UndoableTransfer added;
  added.set_transfer(completed.details().transfer());
  *added.mutable_buyer() = counted_buyer(completed);
  *added.mutable_seller() = counted_seller(completed);
  added.set_squad_position(completed.squad_position());
  if (completed.has_undoes()) {
    *added.mutable_undo() = undo_of(completed);
    for (auto& x : *state.mutable_undoable())
      if (x.transfer() == completed.undoes().transfer())
        x.set_undone(true);
  }
  *state.add_undoable() = std::move(added);
}

void forget_unlisted(TransferManagerState& state) {
  auto& all = *state.mutable_undoable();
  // Both lists have the same order.
  const auto first_listed = std::ranges::find_if(all, [&state](const UndoableTransfer& x) {
    return std::ranges::contains(state.closed(), x.transfer(), &TransferDetails::transfer);
  });
  all.erase(all.begin(), first_listed);
}

} // namespace touchline::actors
