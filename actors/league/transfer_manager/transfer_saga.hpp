// The state of one transfer, as the transfer manager records it. transfer_workflow.cpp takes the
// steps; see docs/adr/0019-transfers-as-sagas.md.
#pragma once

#include "actors/league/transfer_manager/transfer_manager.pb.h"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/values.hpp"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

/// What a confirmation means to a transfer under way.
enum class confirmation {
  /// Of a step that is over; whatever was done is undone by the cancellation that is on its way.
  late,
  /// The step that the transfer waits for is done, or undone.
  expected,
  /// The step that the transfer waits for is refused.
  refused,
  /// A step done after the team had been asked to undo everything: it has to be undone as well.
  leftover,
  /// Paying and undoing cannot be refused.
  forbidden
};

/// Whether the transfer may still be called off: no side was asked to pay.
bool can_be_called_off(const OpenTransfer& x);

/// Whether nothing is left to do.
bool is_closed(const OpenTransfer& x);

/// What a confirmation means.
confirmation meaning_of(const OpenTransfer& x, const TransferConfirm& message);

/// The reason for cancelling a transfer whose current step was not confirmed in time.
phrase silence_of(const OpenTransfer& x);

/// Sets the first state of a new transfer: RESERVING, or RELEASING when nobody buys.
void begin(OpenTransfer& x);

/// Goes on after an expected confirmation.
void advance(OpenTransfer& x, const TransferConfirm& message);

/// Turns round: CANCELLING, or CANCELLED when no side has done anything.
void call_off(OpenTransfer& x, const TransferManagerEvent::CalledOff& why);

/// Announces a completed transfer.
void publish(const OpenTransfer& x, decision<TransferManagerEvent>& out);

/// Everything that the steps of a transfer need.
TransferStart start_of(const OpenTransfer& x, const LeagueRules& rules);

/// Who must undo a transfer that has just been cancelled.
TransferAbort abort_of(const OpenTransfer& x);

} // namespace touchline::actors
