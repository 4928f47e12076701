// Transfers of releases up to 0.3.0. A transfer that began before revision 4 has no workflow, so
// the transfer manager sends its steps and the teams send transfer.confirm.
//
// This can go when upgrades from 0.3.0 are no longer supported, and no such transfer is open.
#pragma once

#include "actors/league/transfer_manager/transfer_saga.hpp"

namespace touchline::actors::legacy_transfers {

/// Sends what follows when a transfer has become `after`; `before` is empty for a new one.
void send_steps(const OpenTransfer& before, const OpenTransfer& after, const LeagueRules& rules,
                decision<TransferManagerEvent>& out);

/// Undoes a step that a team took after the cancellation.
void undo_late_step(const TransferConfirm& message, decision<TransferManagerEvent>& out);

} // namespace touchline::actors::legacy_transfers
