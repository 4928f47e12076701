// An undo is an opposite transfer that is linked to the transfer that it undoes. The link lets the
// teams, the statistics and the match desks forget the original instead of counting both.
#pragma once

#include "actors/league/transfer_manager/transfer_manager.pb.h"
#include "messages/league/clubs/transfers.hpp"

#include <string>

namespace touchline::actors {

/// Links a new transfer to the latest one that it exactly reverses and that has not been undone.
/// A player who returns from outside the league gets their key back. If there is no such transfer,
/// the new one stays an ordinary transfer.
void link_to_undone(const TransferManagerState& state, OpenTransfer& opposite);

/// What the teams must restore. `transfer` must be linked.
TransferUndo undo_of(const OpenTransfer& transfer);

/// Whether a transfer takes an earlier one out of force. The undo of an undo does not.
bool is_retraction(const OpenTransfer& transfer);

/// False for a completed transfer that has been undone, and for its undo.
bool is_in_force(const TransferManagerState& state, const std::string& transfer);

/// The division and season whose statistics count the buyer's part. An undo corrects those of the
/// original transfer, even if the team has moved on.
const TransferSide& counted_buyer(const OpenTransfer& transfer);

/// The same for the seller's part.
const TransferSide& counted_seller(const OpenTransfer& transfer);

/// Remembers what the undo of a completed transfer will need, and marks the one that it undid.
void remember_undoable(TransferManagerState& state, const OpenTransfer& completed);

/// Forgets the transfers that are no longer among the closed ones.
void forget_unlisted(TransferManagerState& state);

} // namespace touchline::actors
