// One team: its names, its squad, its money, and its part in transfers. Address: team/PYRAMID/TEAM.
#pragma once

#include "actors/league/team_manager/squad_rules.hpp"
#include "actors/league/team_manager/team_limits.hpp"
#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/administration/joining.hpp"
#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/clubs/squad_checks.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/competitions/ages.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// Competitions whose age limits a team checks. Beyond that, the oldest keeps its last verdicts.
inline constexpr int max_age_watches = 16;

/// The entity "team" of the context "team-manager".
///
/// A team refuses a call that it cannot carry out. Other requests of entities get a message that
/// says why not, such as squad.changed, because a refusal would make them dead letters.
///
/// For a transfer it takes steps: RESERVE keeps the fee and a place, SIGN takes the player in, and
/// PAY books the fee, for the buyer; RELEASE lets the player go, and PAY books the fee, for the
/// seller. CANCEL undoes what was done before PAY. A player of a transfer that is not paid can
/// neither be changed nor leave.
struct team {
  static constexpr std::string_view kind = "team";
  using state = TeamState;
  using event = TeamEvent;
  using messages
    = message_list<InfoTeamCreated, InfoTeamUpdated, InfoTeamRelegated, InfoTeamPromoted,
                   InfoFixtureListGenerated, InfoFixtureChanged, TeamGet, SquadAdd, SquadUpdate,
                   SquadRemove, TransferReserve, TransferRelease, TransferSign, TransferPay,
                   TransferCancel, SponsorPay, TeamFine, TeamHandOver, BalanceCarry, AgeWatch,
                   SquadCheck, HideCheck, LedgerPost>;

  /// A new team, or a former one that is back: that one keeps its money, its part in transfers, and
  /// its squad when it brings no other.
  static decided<event> decide(const state&, const InfoTeamCreated&, const header&);
  /// Takes the names over, unless it heard newer ones already.
  static decided<event> decide(const state&, const InfoTeamUpdated&, const header&);
  static decided<event> decide(const state&, const InfoTeamRelegated&, const header&);
  static decided<event> decide(const state&, const InfoTeamPromoted&, const header&);
  static decided<event> decide(const state&, const InfoFixtureListGenerated&, const header&);
  /// Moves a match of the season that the team plays, or takes it off the list.
  static decided<event> decide(const state&, const InfoFixtureChanged&, const header&);

  /// Refuses when the team does not exist.
  static decided<event> decide(const state&, const TeamGet&, const header&);

  /// Answers that the squad is full, or that the shirt number or the key is taken, also by a player
  /// who was let go with a transfer that is not paid.
  static decided<event> decide(const state&, const SquadAdd&, const header&);
  /// Changes what the message gives; the key stays. Answers that nobody wears the number, that the
  /// new one is taken, that the player is in a transfer, or that he would not be a player.
  static decided<event> decide(const state&, const SquadUpdate&, const header&);
  /// Answers that nobody wears the number, that the squad would be too small, or that the player is
  /// in a transfer. A player who left is remembered.
  static decided<event> decide(const state&, const SquadRemove&, const header&);

  /// Answers that the squad is full, that the money is not there, or that the team takes part in
  /// the transfer already.
  static decided<event> decide(const state&, const TransferReserve&, const header&);
  /// Answers that there is no such player, that the squad would be too small, or that the player is
  /// in a transfer, or the team in this one, already.
  static decided<event> decide(const state&, const TransferRelease&, const header&);
  /// Answers that nothing was reserved, or that the player is there already.
  static decided<event> decide(const state&, const TransferSign&, const header&);
  /// Confirms a transfer that the team takes no part in, or no more, and moves nothing for it.
  /// Refuses to pay for a player who is not signed yet.
  static decided<event> decide(const state&, const TransferPay&, const header&);
  /// Confirms a transfer that the team takes no part in, or no more.
  static decided<event> decide(const state&, const TransferCancel&, const header&);

  /// Books what sponsors pay. Refuses an amount that the ledger cannot hold.
  static decided<event> decide(const state&, const SponsorPay&, const header&);

  /// Books a fine, unless it is only proposed, and reports it to the treasury.
  static decided<event> decide(const state&, const TeamFine&, const header&);

  /// Books the team's share of an entry in its club's account.
  static decided<event> decide(const state&, const LedgerPost&, const header&);

  /// Sends the squad and the money to the team's new league. The squad also stays here, for the
  /// pages of old seasons.
  static decided<event> decide(const state&, const TeamHandOver&, const header&);

  /// Books the money that the team had in its old league.
  static decided<event> decide(const state&, const BalanceCarry&, const header&);

  /// Answers with age.checked, and remembers the limits.
  static decided<event> decide(const state&, const AgeWatch&, const header&);

  /// Answers with those of the players who are or were in the squad.
  static decided<event> decide(const state&, const SquadCheck&, const header&);
  /// Answers no for a key that is not the team's, and for a player who has been transferred.
  static decided<event> decide(const state&, const HideCheck&, const header&);

  /// Sends age.checked again when a change to the squad changes a verdict.
  static void add_consequences(const state& before, const header&, decision<event>& made);

  static void apply(state&, const event&);

private:
  static void store_age_watch(state& now, const AgeWatch& watch);

  /// Adds the date to an event with which a player leaves, and stores it for the last who left.
  static void date_departure(event& change, const std::string& time_zone, const header& head);
  static void store_departure(state& now, const std::string& date);

  /// If the team was carried to another league, sends on the balance that `result` leaves here.
  static decision<event> forward_balance(const state& now, decision<event> result);
};

} // namespace touchline::actors
