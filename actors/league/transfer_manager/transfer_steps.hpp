// The messages that ask a team for a step of a transfer.
#pragma once

#include "messages/league/clubs/transfers.hpp"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

/// A message that names only the transfer and a team, which is all that TransferCancel needs.
template <class Message>
Message transfer_message(const TransferStart& terms, const std::string& team) {
  Message result;
  result.set_league(terms.league());
  result.set_team(team);
  result.set_transfer(terms.details().transfer());
  return result;
}

inline TransferReserve reserve_of(const TransferStart& terms) {
  auto result = transfer_message<TransferReserve>(terms, terms.details().to_team());
  if (terms.details().has_fee())
    *result.mutable_fee() = terms.details().fee();
  result.set_squad_max(terms.squad_max());
  return result;
}

inline TransferRelease release_of(const TransferStart& terms) {
  const auto& player = terms.details().player();
  auto result = transfer_message<TransferRelease>(terms, terms.details().from_team());
  result.set_player(player.player());
  result.set_name(player.name());
  result.set_shirt_number(player.shirt_number());
  result.set_squad_min(terms.squad_min());
  return result;
}

/// Unless another shirt number is wanted, the player asks for their old one.
inline TransferSign sign_of(const TransferStart& terms) {
  auto result = transfer_message<TransferSign>(terms, terms.details().to_team());
  auto& player = *result.mutable_player() = terms.details().player();
  if (terms.wanted_shirt_number() != 0)
    player.set_shirt_number(terms.wanted_shirt_number());
  return result;
}

inline TransferPay pay_of(const TransferStart& terms, const std::string& team) {
  auto result = transfer_message<TransferPay>(terms, team);
  result.set_time_zone(terms.time_zone());
  if (terms.has_undo())
    *result.mutable_undo() = terms.undo();
  if (terms.details().has_fee())
    *result.mutable_fee() = terms.details().fee();
  return result;
}

/// Reports that the team refused `request`.
template <class Message>
TransferConfirm refused_step(const Message& request, TransferStep step, const refusal& why) {
  TransferConfirm result;
  result.set_league(request.league());
  result.set_team(request.team());
  result.set_transfer(request.transfer());
  result.set_step(step);
  result.set_code(static_cast<uint32_t>(why.code));
  result.set_text(why.text);
  result.set_phrase(why.text.json());
  return result;
}

} // namespace touchline::actors
