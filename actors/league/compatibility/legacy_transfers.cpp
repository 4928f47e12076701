#include "actors/league/compatibility/legacy_transfers.hpp"

#include "actors/league/transfer_manager/transfer_steps.hpp"

namespace touchline::actors::legacy_transfers {

void send_steps(const OpenTransfer& before, const OpenTransfer& after, const LeagueRules& rules,
                decision<TransferManagerEvent>& out) {
  const auto terms = start_of(after, rules);
  const auto& details = after.details();
  if (after.seller().undo() == TransferSide::ASKED && before.seller().undo() != TransferSide::ASKED)
    out.send(transfer_message<TransferCancel>(terms, details.from_team()));
  if (after.buyer().undo() == TransferSide::ASKED && before.buyer().undo() != TransferSide::ASKED)
    out.send(transfer_message<TransferCancel>(terms, details.to_team()));
  if (before.details().state() == details.state())
    return;
  if (details.state() == RESERVING) {
    out.send(reserve_of(terms));
  } else if (details.state() == RELEASING) {
    out.send(release_of(terms));
  } else if (details.state() == SIGNING) {
    out.send(sign_of(terms));
  } else if (details.state() == PAYING) {
    auto pay = pay_of(terms, {});
    pay.set_from_team(details.from_team());
    pay.set_to_team(details.to_team());
    out.send(std::move(pay));
  }
}

void undo_late_step(const TransferConfirm& message, decision<TransferManagerEvent>& out) {
  if (message.code() != OK
      || (message.step() != RESERVE && message.step() != RELEASE && message.step() != SIGN))
    return;
  TransferCancel cancel;
  cancel.set_league(message.league());
  cancel.set_team(message.team());
  cancel.set_transfer(message.transfer());
  out.send(std::move(cancel));
}

} // namespace touchline::actors::legacy_transfers
