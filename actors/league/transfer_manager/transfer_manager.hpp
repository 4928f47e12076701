// The transfer manager of a pyramid: who moves from where to where, and how far it is. Address:
// transfer-manager/PYRAMID. What one transfer goes through is in transfer_saga.hpp.
#pragma once

#include "actors/league/transfer_manager/transfer_manager.pb.h"
#include "messages/league/clubs/person_links.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// Transfers under way at the same time.
inline constexpr int max_open_transfers = 4'096;
/// Transfers that have ended and that the state keeps, the newest ones: all earlier ones are in the
/// stream.
inline constexpr int max_closed_transfers = 256;
/// Largest fee, in minor units: ten billion pounds. A sum of nine million such fees fits.
inline constexpr int64_t max_transfer_fee = 1'000'000'000'000;
/// How long a transfer may take when its command has no deadline, in milliseconds.
inline constexpr int64_t default_transfer_ms = 30'000;
/// Offers that wait for a word: of one team, and of all.
inline constexpr int max_proposals_of_team = 16;
inline constexpr int max_proposals = 1'024;

/// The context "transfer-manager".
struct transfer_manager {
  static constexpr std::string_view kind = "transfer-manager";
  using state = TransferManagerState;
  using event = TransferManagerEvent;
  using messages = message_list<TransferIn, TransferOut, TransferPropose, TransferAccept,
                                TransferDecline, TransferConfirm, InfoLeagueConfigured, TransferGet,
                                TransferList, TransferFollow, InfoTimeZoneSet>;

  /// Begins a transfer to a team, from another one or from outside the league; the answer comes
  /// when it has ended. Refuses bad keys, players and fees, a team that buys from itself, a day
  /// that is in no transfer window, an id that was used, a deadline that has passed, and a 4,097th
  /// transfer under way. With a revision, it may be an undo; see transfer_undo.hpp.
  static decided<event> decide(const state&, const TransferIn&, const header&);

  /// Begins a transfer away from a team, to another one or out of the league. As above.
  static decided<event> decide(const state&, const TransferOut&, const header&);

  /// Keeps an offer until the other side has a word on it. A later one of the same team about the
  /// same player takes its place. Refuses what transfer.in and transfer.out do, but for the window,
  /// and a 17th offer of a team.
  static decided<event> decide(const state&, const TransferPropose&, const header&);

  /// Begins the transfer that was offered. Refuses everybody but the other side: the other club, or
  /// the league when the player leaves it.
  static decided<event> decide(const state&, const TransferAccept&, const header&);

  /// Forgets an offer. Refuses everybody but the two sides.
  static decided<event> decide(const state&, const TransferDecline&, const header&);

  /// A team did its step or refused it: the transfer goes on, or back.
  static decided<event> decide(const state&, const TransferConfirm&, const header&);

  /// Takes the transfer windows and the squad sizes.
  static decided<event> decide(const state&, const InfoLeagueConfigured&, const header&);

  /// Calls off every transfer whose deadline has passed before a side was asked to pay.
  static decided<event> decide(const state&, const deadline_passed&, const header&);

  /// Refuses when the transfer is not known, or not any more.
  static decided<event> decide(const state&, const TransferGet&, const header&);

  static decided<event> decide(const state&, const TransferList&, const header&);

  /// Reports the completed transfers that it still has, and each later one.
  static decided<event> decide(const state&, const TransferFollow&, const header&);

  /// Stores the league's time zone, in which a transfer without a date is dated.
  static decided<event> decide(const state&, const InfoTimeZoneSet&, const header&);

  static void apply(state&, const event&);

  /// The earliest deadline of the transfers that may still be called off; 0 for none.
  static int64_t deadline_ms(const state&);
};

/// Counts the transfers that have begun, for the `revision` of transfer.in and transfer.out.
inline uint32_t transfers_revision(const TransferManagerState& state) {
  return static_cast<uint32_t>(state.completed() + state.cancelled())
         + static_cast<uint32_t>(state.open_size());
}

/// The revision that a command can be made conditional on. It also changes when a recently
/// transferred player is erased, because an undo that was offered earlier has their name.
uint32_t seen_transfers_revision(const TransferManagerState& now);

} // namespace touchline::actors
