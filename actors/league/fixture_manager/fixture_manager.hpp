// The fixture manager of a season: its fixture list, its results, and its end. Address:
// fixture-manager/LEAGUE/SEASON.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "messages/league/administration/imports.hpp"
#include "messages/league/administration/undo.hpp"
#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/cups.hpp"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/decisions/decision_steps.hpp"
#include "messages/league/matches/calendars.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/matches/scorers.hpp"
#include "messages/league/push/push_links.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// The context "fixture-manager". Nodes run it through `stored_fixture_manager`.
struct fixture_manager {
  static constexpr std::string_view kind = "fixture-manager";
  using state = FixtureManagerState;
  using event = FixtureManagerEvent;
  using messages = message_list<
    FixtureListGenerate, FixtureListGet, FixtureUpdate, FixtureAdd, FixtureRemove, FixturesChange,
    ScheduleStep, FixtureRequestCreate, FixtureRequestAnswer, ResultCreate, ResultCorrect,
    ResultWithdraw, TableAdjust, TeamWithdraw, TeamMerge, DecisionUndo, SeasonRestore, SeasonClose,
    SeasonReopen, SeasonUpdate, SeasonRemove, SeasonNext, SeasonFollow, SeasonFollowed,
    SeasonSettle, InfoSeasonSucceeded, InfoFixtureCompleted, LeagueTableUpdateResults,
    SponsorDistribute, InfoTeamUpdated, ImportRecord, ImportList, DeskFollow, ResultSettle,
    ScorersSettle, FairPlayUpdate, SeasonSurvey, SeasonPlaces, SeasonConfigure, SeasonHold,
    SeasonRelease, SeasonUndoStep, SeasonCheck, SeasonMoveTeam, CupCreate, CupGet, CupUpdate,
    CupRoundUpdate, CupDraw, CupCancelDraw, PushWatch, WithdrawalGet, TeamReinstate, SeasonAgree>;
  using calls = message_list<SponsorSettle, DeskUndoStep, TeamSurvey, LeagueTableCheck>;

  /// Makes the season's fixture list, or takes the one that is given, and publishes
  /// info.fixturelistgenerated for each team. For a season that exists it moves the matches that
  /// the list has elsewhere and adds those that are missing; matches that the list lacks stay.
  /// Other rules, or a team in the place of another one, are a conflict. Refuses a play-off that
  /// has not 0, 2, 4 or 8 teams, and more teams that go up, play off and go down than the final
  /// table has.
  static decided<event> decide(const state&, const FixtureListGenerate&, const header&);

  static decided<event> decide(const state&, const FixtureListGet&, const header&);

  /// Moves or postpones a match, or changes its round or ground. A match that was postponed, broken
  /// off or annulled is scheduled again by its new date.
  static decided<event> decide(const state&, const FixtureUpdate&, const header&);

  /// Moves, postpones, reverses or voids matches that have no result, as one decision: all of them
  /// or none. Round numbers stay. A preview gives the same answer and records nothing.
  static decided<event> decide(const state&, const FixturesChange&, const header&);

  /// The same for the division's part of a schedule.change. It always answers the calendar, also
  /// with a refusal.
  static decided<event> decide(const state&, const ScheduleStep&, const header&);

  /// Adds a match, which counts as the others do. A season that was complete goes on with it. A
  /// decider does not count, and the season does not wait for it.
  static decided<event> decide(const state&, const FixtureAdd&, const header&);

  /// Takes a match off the list that has no result. Its number is not given again.
  static decided<event> decide(const state&, const FixtureRemove&, const header&);

  /// Records a result and publishes info.fixturecompleted. The same result again changes nothing;
  /// another one is a conflict, because a correction is a message of its own. When two teams meet
  /// in the play-offs as well, the result is that of the play-off. There, a tie that is level at
  /// its end needs a shoot-out; in all other matches a shoot-out is refused.
  /// A match that was broken off counts, is to be replayed, or is annulled, as the message says.
  static decided<event> decide(const state&, const ResultCreate&, const header&);

  /// Replaces a result, until the next season has begun; that of a league match not while play-offs
  /// are played, and that of a play-off until the next round is known. After the end of the season
  /// the end is put right, unless others would have played the play-offs.
  static decided<event> decide(const state&, const ResultCorrect&, const header&);

  /// Takes a result back, or what was said of a match that was broken off. A season that was
  /// complete goes on then, unless its play-offs were played.
  static decided<event> decide(const state&, const ResultWithdraw&, const header&);

  /// Takes points from a team or gives it some, as long as results can be corrected.
  static decided<event> decide(const state&, const TableAdjust&, const header&);

  /// A team leaves: its results count for nobody and its other matches are called off, or its
  /// results stand and its other matches are awarded to the opponents, without goals. When the
  /// message does not say which, the rules of the season do.
  static decided<event> decide(const state&, const TeamWithdraw&, const header&);

  /// The steps of a team decision and its undo (ADR 145).
  static decided<event> decide(const state&, const WithdrawalGet&, const header&);
  static decided<event> decide(const state&, const TeamReinstate&, const header&);
  static decided<event> decide(const state&, const SeasonAgree&, const header&);

  /// Ends the league matches: what is open is not played any more. The play-offs follow as ever.
  /// Without a result the season is complete at once: nobody is champion, moves or is paid.
  static decided<event> decide(const state&, const SeasonClose&, const header&);

  /// Goes on with a season that is complete: what was not played because it was ended is open
  /// again, and who was relegated is back. A season whose matches were all played stays complete,
  /// but decisions count again. Refuses when play-offs were played, or a pyramid has moved the
  /// teams.
  static decided<event> decide(const state&, const SeasonReopen&, const header&);

  /// Another name, time zone or other rules. What was decided meanwhile stays, and so does what the
  /// pyramid says. Another number of meetings voids or restores matches, as meetings.hpp describes.
  static decided<event> decide(const state&, const SeasonUpdate&, const header&);

  /// Removes a season that has no result, or whose results may go with it. Its statistics and teams
  /// forget it, its sponsors get back what they paid, and who was relegated plays again.
  static decided<event> decide(const state&, const SeasonRemove&, const header&);

  /// Gives the matches of a team to another one, which it is. Of a match that both have, the one
  /// with a result stays. Refuses two results that differ, and teams that play each other.
  static decided<event> decide(const state&, const TeamMerge&, const header&);

  /// Takes the newest decision about a match, a team or the season back, as long as nothing that it
  /// changed was changed since.
  static decided<event> decide(const state&, const DecisionUndo&, const header&);

  /// Puts back the matches and the decision that the message names, if they are as its sender saw
  /// them.
  static decided<event> decide(const state&, const SeasonRestore&, const header&);

  /// A club asks for something; nothing happens to the match before the league agrees.
  static decided<event> decide(const state&, const FixtureRequestCreate&, const header&);
  static decided<event> decide(const state&, const FixtureRequestAnswer&, const header&);

  /// Asks the league to start the next season, and answers when it has. While an upgrade is
  /// unfinished, the divisions that the message names ask one another from the highest down.
  static decided<event> decide(const state&, const SeasonNext&, const header&);
  static decided<event> decide(const state&, const SeasonFollow&, const header&);
  static decided<event> decide(const state&, const SeasonFollowed&, const header&);

  /// All leagues of the pyramid are over: decisions about this one are over too, unless its season
  /// goes on.
  static decided<event> decide(const state&, const SeasonSettle&, const header&);

  /// The division plays another season: decisions about this one are over. They count again when
  /// that season is removed, but after a rollover only when no other division has it any more.
  static decided<event> decide(const state&, const InfoSeasonSucceeded&, const header&);

  /// A fixture was completed: asks for the league table to be updated.
  static decided<event> decide(const state&, const InfoFixtureCompleted&, const header&);

  /// Counts a result towards the season. After the last league match it adds the first round of the
  /// play-offs, after the last match of a round the next one, and when nothing is left to play it
  /// publishes info.seasoncompleted with the final table. Play-offs count for no table.
  static decided<event> decide(const state&, const LeagueTableUpdateResults&, const header&);

  /// The season's money is being distributed: relegates the teams that finished last, unless the
  /// pyramid of the season's rules does. When the end was put right, who is not among them any more
  /// comes back.
  static decided<event> decide(const state&, const SponsorDistribute&, const header&);

  /// A team has another name: passes it on to the league table, unless a newer one is known.
  static decided<event> decide(const state&, const InfoTeamUpdated&, const header&);

  /// Remembers what an import changes, so that it can be taken back, and what its file says.
  static decided<event> decide(const state&, const ImportRecord&, const header&);

  static decided<event> decide(const state&, const ImportList&, const header&);

  /// Tells the match desk the whole season, and from here on every change.
  static decided<event> decide(const state&, const DeskFollow&, const header&);

  /// Records what clubs have reported, as result.create does. A refusal is told to the match desk;
  /// a match that has changed since is left alone, as the desk is about to hear of it.
  static decided<event> decide(const state&, const ResultSettle&, const header&);

  /// Passes scorers on to the statistics, unless the match has another score.
  static decided<event> decide(const state&, const ScorersSettle&, const header&);

  /// Takes the disciplinary points from the match desk, as long as the table may still change.
  static decided<event> decide(const state&, const FairPlayUpdate&, const header&);

  /// Takes over its division's name, time zone, promotion and relegation, as far as they fit.
  static decided<event> decide(const state&, const SeasonConfigure&, const header&);

  /// Adds its outcome to a review of promotion places, and passes the review on.
  static decided<event> decide(const state&, const SeasonSurvey&, const header&);

  /// Takes over the outcome of that review, as far as no play-off has been played.
  static decided<event> decide(const state&, const SeasonPlaces&, const header&);

  /// Reports its outcome to the league. A complete season then cannot change until it is released.
  static decided<event> decide(const state&, const SeasonHold&, const header&);
  static decided<event> decide(const state&, const replied<SponsorSettle>&, const header&);
  static decided<event> decide(const state&, const SeasonRelease&, const header&);

  /// Carries out one step of rollover.undo, and passes it on to the match desk.
  static decided<event> decide(const state&, const SeasonUndoStep&, const header&);
  static decided<event> decide(const state&, const replied<DeskUndoStep>&, const header&);

  /// Has the team manager and the table confirm that they know its latest changes.
  static decided<event> decide(const state&, const SeasonCheck&, const header&);
  static decided<event> decide(const state&, const replied<TeamSurvey>&, const header&);
  static decided<event> decide(const state&, const replied<LeagueTableCheck>&, const header&);

  /// Takes a team out of the list, or gives it matches: without dates, or on those of a team that
  /// has left.
  static decided<event> decide(const state&, const SeasonMoveTeam&, const header&);

  /// Creates a cup with all of its rounds. If the first needs no draw, it also gets its matches.
  static decided<event> decide(const state&, const CupCreate&, const header&);
  static decided<event> decide(const state&, const CupGet&, const header&);

  /// Replaces the teams or the format, or one round's settings. Rounds that have been drawn or
  /// played keep their teams and size.
  static decided<event> decide(const state&, const CupUpdate&, const header&);
  static decided<event> decide(const state&, const CupRoundUpdate&, const header&);

  /// Records a draw, and adds the matches whose teams are known.
  static decided<event> decide(const state&, const CupDraw&, const header&);
  static decided<event> decide(const state&, const CupCancelDraw&, const header&);

  static decided<event> decide(const state&, const PushWatch&, const header&);

  /// Adds push.note if a decision postpones, moves or ends a recent or future match.
  static void note_for_alerts(const state& before, const header&, decision<event>& made);

  /// Tells teams of their play-offs, and the match desk what a decision changes, if there is one
  /// that follows the season.
  static void add_consequences(const state& before, const header&, decision<event>& made);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
