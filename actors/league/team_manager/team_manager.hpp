// The team manager of a pyramid: which teams its leagues have, under which names, and the way to
// their squads. Address: team-manager/PYRAMID.
#pragma once

#include "actors/league/team_manager/squad_rules.hpp"
#include "actors/league/team_manager/team_manager.pb.h"
#include "actors/league/team_manager/team_room.hpp"
#include "messages/league/administration/imports.hpp"
#include "messages/league/administration/joining.hpp"
#include "messages/league/administration/sign_up.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/clubs/transfers.hpp"
#include "messages/league/competitions/cup_links.hpp"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/competitions/youth.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "messages/league/push/push_links.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// The context "team-manager". All teams of a pyramid are in one state, so that a team that moves
/// between leagues is in one of them at every moment.
struct team_manager {
  static constexpr std::string_view kind = "team-manager";
  using state = TeamManagerState;
  using event = TeamManagerEvent;
  using messages
    = message_list<TeamCreate, TeamUpdate, TeamRelegate, TeamPromote, TeamList, LeagueConfigure,
                   LeagueUpdate, LeagueGet, PlayerAdd, PlayerUpdate, PlayerDelete, SquadChanged,
                   InfoPlayerTransferredIn, InfoPlayerTransferredOut, InfoFixtureListGenerated,
                   InfoSeasonChanged, TeamAlias, AliasList, LeagueReserve, TeamCarry, TeamAdopt,
                   TeamRetire, CarriedTeamList, TeamSurvey, DivisionConfigure, DivisionRecheck,
                   EnteredCupList, LeagueSizeGet, NeighbourList, YouthMark, YouthGet, TeamMoveLink,
                   LeagueHold, LeagueAbandon, TeamDirectoryGet, PushSwitch>;
  using calls = message_list<SeasonConfigure>;

  /// Adds a team, or takes a former one back, and publishes info.teamcreated. Refuses bad names and
  /// squads, names and keys that are taken in the pyramid, and a 65th team of a league.
  static decided<event> decide(const state&, const TeamCreate&, const header&);

  /// Changes names and stadium and publishes info.teamupdated. Refuses unknown teams and names that
  /// are taken.
  static decided<event> decide(const state&, const TeamUpdate&, const header&);

  /// Moves a team to the league below, or out of the pyramid when none is named, and publishes
  /// info.teamrelegated. Refuses a team that is not in the league, unless the message says that it
  /// may be unknown.
  static decided<event> decide(const state&, const TeamRelegate&, const header&);

  /// Moves a team to the league above, and publishes info.teampromoted.
  static decided<event> decide(const state&, const TeamPromote&, const header&);

  static decided<event> decide(const state&, const TeamList&, const header&);

  static decided<event> decide(const state&, const EnteredCupList&, const header&);

  static decided<event> decide(const state&, const LeagueSizeGet&, const header&);
  static decided<event> decide(const state&, const NeighbourList&, const header&);

  /// TOO_LARGE if the league has more than `max_directory_teams`.
  static decided<event> decide(const state&, const TeamDirectoryGet&, const header&);

  /// Reserves the key of a new league. Refuses the key of a league that exists or that another
  /// attempt has reserved.
  static decided<event> decide(const state&, const LeagueReserve&, const header&);

  /// Refuses a key under which anything is stored or reserved.
  static decided<event> decide(const state&, const LeagueHold&, const header&);

  /// CONFLICT if anything but the hold is stored.
  static decided<event> decide(const state&, const LeagueAbandon&, const header&);

  /// Sets squad sizes and transfer windows for all leagues of the pyramid, and publishes
  /// info.leagueconfigured. Squads that exist stay as they are, and so does what the pyramid shows
  /// when the message does not say that.
  static decided<event> decide(const state&, const LeagueConfigure&, const header&);

  /// Changes the rules that the message has.
  static decided<event> decide(const state&, const LeagueUpdate&, const header&);

  static decided<event> decide(const state&, const LeagueGet&, const header&);

  /// Asks the team to change its squad; the command is answered when the team has.
  static decided<event> decide(const state&, const PlayerAdd&, const header&);
  static decided<event> decide(const state&, const PlayerUpdate&, const header&);
  static decided<event> decide(const state&, const PlayerDelete&, const header&);

  /// The team's answer: answers the command that waits for it.
  static decided<event> decide(const state&, const SquadChanged&, const header&);

  /// Counts the players of the team.
  static decided<event> decide(const state&, const InfoPlayerTransferredIn&, const header&);
  static decided<event> decide(const state&, const InfoPlayerTransferredOut&, const header&);

  /// Takes notice of the season that is being played, and tells the one before it. A team that the
  /// pyramid does not know, or that had left it, is one of the league from now on; team.create may
  /// still say more about it. A cup's list leaves known teams in their divisions, and registers the
  /// others as guests.
  static decided<event> decide(const state&, const InfoFixtureListGenerated&, const header&);

  /// A season was removed: the one before it is that of the league again, and teams that only its
  /// list named leave. So do the guests that only a removed cup named.
  static decided<event> decide(const state&, const InfoSeasonChanged&, const header&);

  /// Gives a team other names, by which files are understood. No two teams have the same one.
  static decided<event> decide(const state&, const TeamAlias&, const header&);

  static decided<event> decide(const state&, const AliasList&, const header&);

  /// Takes a team out of this league, which has joined another, and asks it for its belongings. A
  /// team that was carried before is only reported again.
  static decided<event> decide(const state&, const TeamCarry&, const header&);

  /// Enters a carried team, or takes back a former one with that key, and publishes
  /// info.teamcreated and info.teamcarried. From then on the league shows no more than the team's
  /// old league did.
  static decided<event> decide(const state&, const TeamAdopt&, const header&);

  /// Makes a team a former one, as a relegation out of the league does.
  static decided<event> decide(const state&, const TeamRetire&, const header&);

  static decided<event> decide(const state&, const CarriedTeamList&, const header&);

  /// Reports the teams and divisions to a league.
  static decided<event> decide(const state&, const TeamSurvey&, const header&);

  /// Keeps a division's terms, and passes them on to its present season and to each later one.
  static decided<event> decide(const state&, const DivisionConfigure&, const header&);
  static decided<event> decide(const state&, const replied<SeasonConfigure>&, const header&);

  /// Sends the terms of the teams' divisions again, upon which their seasons ask for a review.
  static decided<event> decide(const state&, const DivisionRecheck&, const header&);

  static decided<event> decide(const state&, const YouthMark&, const header&);
  static decided<event> decide(const state&, const YouthGet&, const header&);

  /// Remembers a team's move during a season, and links the match desks of its divisions.
  static decided<event> decide(const state&, const TeamMoveLink&, const header&);

  /// Passes it on to the league's seasons.
  static decided<event> decide(const state&, const PushSwitch&, const header&);

  /// Turns alerts on for a decision's new seasons, and has subscribers follow a carried team.
  static void extend_alerts(const header&, decision<event>& made);

  /// Passes the league's time zone on to its transfers, emails and cups, if it is new.
  static void add_consequences(const state& before, const header&, decision<event>& made);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
