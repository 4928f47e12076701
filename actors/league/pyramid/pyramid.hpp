// A league: its settings and divisions, and the move from one season to the next. Address:
// pyramid/PYRAMID.
#pragma once

#include "actors/league/pyramid/pyramid.pb.h"
#include "messages/league/administration/joining.hpp"
#include "messages/league/administration/league_deletion.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/matches/calendars.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// A league, the second kind of entity of the context "fixture-manager".
///
/// pyramid.update, rollover.confirm, rollover.undo, season.next and team.move need other entities.
/// The league carries them out one at a time (league_task.hpp), and answers when their effects can
/// be read.
///
/// A league that pyramid.create made rolls over automatically when all its divisions have completed
/// their season, until the year 9999. It knows a team by the name that it was created with, or had
/// when it last moved, and takes a new name only when no other team is known by it.
struct pyramid {
  static constexpr std::string_view kind = "pyramid";
  using state = PyramidState;
  using event = PyramidEvent;
  using messages
    = message_list<PyramidUpdate, PyramidDescribe, PyramidJoin, PyramidSurvey, PromotionReview,
                   ScheduleDivisions, RolloverConfirm, RolloverStart, RolloverUndo, TeamMove,
                   PyramidReport, InfoTeamCarried, PyramidCreate, PyramidGet, SponsorDistribute,
                   SeasonSettled, InfoTeamRelegated, InfoTeamPromoted, PyramidDelete>;
  using calls
    = message_list<TeamSurvey, PyramidSurvey, ClubSurvey, DivisionConfigure, SeasonHold,
                   SeasonRelease, SeasonCheck, SeasonMoveTeam, SeasonUndoStep, DeskUndoStep>;

  /// Changes settings and divisions, and passes names, time zone and promotion paths on to the
  /// seasons. Refuses what `check_league` does, an outdated revision, and dropping a division that
  /// still has teams.
  static decided<event> decide(const state&, const PyramidUpdate&, const header&);

  /// A league that was never described has no divisions and revision 0.
  static decided<event> decide(const state&, const PyramidDescribe&, const header&);

  /// Records which league this one has joined. Refuses a league that has joined another, that
  /// others have joined, or that rolls over automatically.
  static decided<event> decide(const state&, const PyramidJoin&, const header&);

  /// Schedules the league's deletion. Refuses a league that has joined another, or is busy with a
  /// task.
  static decided<event> decide(const state&, const PyramidDelete&, const header&);

  static decided<event> decide(const state&, const PyramidSurvey&, const header&);

  /// Works out who is barred from promotion and who enters a shared play-off. It needs no task.
  static decided<event> decide(const state&, const PromotionReview&, const header&);

  /// Tells a season's calendar which divisions it may change.
  static decided<event> decide(const state&, const ScheduleDivisions&, const header&);

  /// Starts the next season in all divisions, or in none. Refuses a plan with a blocking issue, or
  /// with another fingerprint than the message's.
  static decided<event> decide(const state&, const RolloverConfirm&, const header&);

  /// The same for season.next: all divisions of a described league, else those that it names.
  static decided<event> decide(const state&, const RolloverStart&, const header&);

  /// Removes the next season from all competitions, or from none, and puts the teams back. Refuses
  /// what `undo_plan` does, and a league that rolls over automatically.
  static decided<event> decide(const state&, const RolloverUndo&, const header&);

  /// Moves a team to another division, or gives a registered team matches in its own.
  static decided<event> decide(const state&, const TeamMove&, const header&);

  /// A reply to the present task. A refusal ends a task that has changed nothing yet. Later, a
  /// deleted receiver is skipped, and any other refusal becomes a dead letter.
  template <class Message>
  static decided<event> decide(const state& now, const replied<Message>& reply,
                               const header& head) {
    return take_reply(now, reply.result, head);
  }

  /// A joined league relays the reply to the league that asked.
  static decided<event> decide(const state&, const replied<TeamSurvey>&, const header&);

  /// A deleted league counts as one that has not joined.
  static decided<event> decide(const state&, const replied<PyramidSurvey>&, const header&);

  /// A refusal is left to the move, which may have to return the team to its old division.
  static decided<event> decide(const state&, const replied<SeasonMoveTeam>&, const header&);

  /// A notification that the present task waits for. Any other changes nothing.
  static decided<event> decide(const state&, const PyramidReport&, const header&);
  static decided<event> decide(const state&, const InfoTeamCarried&, const header&);

  /// The present task has waited too long: it is refused if it has changed nothing yet, and
  /// otherwise goes on without the missing answers.
  static decided<event> decide(const state&, const timer_fired&, const header&);

  /// Creates a league that rolls over automatically, and generates its first fixture lists. The
  /// same league again changes nothing; another one is a conflict. Refuses what `check_pyramid`
  /// does.
  static decided<event> decide(const state&, const PyramidCreate&, const header&);

  static decided<event> decide(const state&, const PyramidGet&, const header&);

  /// A division has completed its season, or its end was corrected. After the last one, asks all
  /// divisions whether their final tables stand. A division or season that is not being played, or
  /// an end that is known, changes nothing. Refuses a table that is not that of the division's
  /// teams, or moves others than the league's rules say.
  static decided<event> decide(const state&, const SponsorDistribute&, const header&);

  /// A division's answer. When all tables stand, sends team.relegate and team.promote for each team
  /// that moves, or begins the next season when nobody does.
  static decided<event> decide(const state&, const SeasonSettled&, const header&);

  /// A team has moved: after the last one, generates the fixture lists of the next season. A move
  /// that is not expected changes nothing.
  static decided<event> decide(const state&, const InfoTeamRelegated&, const header&);
  static decided<event> decide(const state&, const InfoTeamPromoted&, const header&);

  static void apply(state&, const event&);

private:
  static decided<event> take_reply(const state&, const tl::expected<PyramidReport, refusal>&,
                                   const header&);
};

} // namespace touchline::actors
