// The match desk of a season: what clubs say about their matches until it is decided. The fixture
// manager decides what a result is; the desk follows it from the first time that somebody uses the
// desk. Address: match-desk/LEAGUE/SEASON.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/league/clubs/person_links.hpp"
#include "messages/league/clubs/squad_checks.hpp"
#include "messages/league/competitions/ages.hpp"
#include "messages/league/competitions/cup_links.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/matches/live_recording.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// After so many hours one report is enough, when the league says nothing else; the most that it
/// may say, a year.
inline constexpr uint32_t usual_one_report_hours = 48;
inline constexpr uint32_t max_one_report_hours = 8'784;
/// Commands that wait for a desk to learn its season, which takes milliseconds.
inline constexpr int max_waiting_commands = 256;
/// How long a command to a new cup waits for its divisions' settings, in milliseconds.
inline constexpr int64_t max_settings_wait_ms = 2'000;
/// Times at which a ground is closed.
inline constexpr int max_closed_times = 64;
/// Players of a line-up; cards of a match; suspensions that a league decides in a season, and
/// players that it registers.
inline constexpr int max_lined_players = 40;
inline constexpr int max_match_cards = 80;
inline constexpr int max_suspensions = 1'024;
inline constexpr int max_registrations = 4'096;
/// The longest suspension, in matches.
inline constexpr uint32_t max_suspended_matches = 100;
/// Referees who are remembered as having declined one match. Beyond that, the first is forgotten.
inline constexpr int max_declined_referees = 32;
/// So many yellow cards are a match missed, and so many matches a red one, unless the league says
/// something else.
inline constexpr uint32_t usual_yellow_cards = 5;
inline constexpr uint32_t usual_red_card_matches = 1;

/// The context "match-desk".
struct match_desk {
  static constexpr std::string_view kind = "match-desk";
  using state = MatchDeskState;
  using event = MatchDeskEvent;
  /// What people and programs change. Each of them may have to wait for the season.
  using commands = message_list<ResultReport, ReportDrop, FixtureConsent, GroundClose, DeskUpdate,
                                LineUpReport, MatchReport, RefereeAppoint, PlayerSuspend,
                                PlayerRegister, PlayerApprove, LiveRecord, LiveRemove>;
  using messages
    = message_list<ResultReport, ReportDrop, FixtureConsent, GroundClose, DeskUpdate, LineUpReport,
                   MatchReport, RefereeAppoint, PlayerSuspend, PlayerRegister, PlayerApprove,
                   RefereeAnswer, RefereeGet, NoteAcknowledge, DeskGet, DeskNews, DeskLink,
                   DeskShare, DeskUndoStep, AgeChecked, DeskPeople, SquadChecked, LiveRecord,
                   LiveRemove, DeskCarry>;

  /// Takes the report of one club in the place of what it said before. When the other one has said
  /// the same, that is the result. Refuses a match that is another's, has no day, or is not due. A
  /// match that has a result is disputed, unless the club says the same.
  static decided<event> decide(const state&, const ResultReport&, const header&);

  /// Forgets what clubs have said about a match.
  static decided<event> decide(const state&, const ReportDrop&, const header&);

  /// Refuses the club that asked, and requests that the league has answered.
  static decided<event> decide(const state&, const FixtureConsent&, const header&);

  /// Takes these days in the place of those that the club said before.
  static decided<event> decide(const state&, const GroundClose&, const header&);

  /// From the desk of the last season they hold unless this season has rules of its own.
  static decided<event> decide(const state&, const DeskUpdate&, const header&);

  static decided<event> decide(const state&, const DeskGet&, const header&);

  /// Takes these players in the place of those that the club named before. Ineligible players are
  /// flagged in the answer and to the league, or the line-up is refused if the league wants that.
  static decided<event> decide(const state&, const LineUpReport&, const header&);

  /// Takes the cards of a match in the place of those before, and fines the clubs for them. A score
  /// is the result, or disputes the one that is recorded. A referee reports matches that he was
  /// asked for.
  static decided<event> decide(const state&, const MatchReport&, const header&);

  /// Changes the live log of a club or the referee, and publishes the match's live score.
  static decided<event> decide(const state&, const LiveRecord&, const header&);
  static decided<event> decide(const state&, const LiveRemove&, const header&);

  /// Marks the referee's note as read. Refuses when the note is not the one that was read.
  static decided<event> decide(const state&, const NoteAcknowledge&, const header&);

  static decided<event> decide(const state&, const RefereeAppoint&, const header&);
  /// Knows only matches that the account was asked for.
  static decided<event> decide(const state&, const RefereeAnswer&, const header&);
  static decided<event> decide(const state&, const RefereeGet&, const header&);

  /// Imposes, changes or lifts a suspension.
  static decided<event> decide(const state&, const PlayerSuspend&, const header&);

  /// Replaces the suspensions that one desk of the previous season has passed on.
  static decided<event> decide(const state&, const DeskCarry&, const header&);

  static decided<event> decide(const state&, const PlayerRegister&, const header&);
  /// Refuses to approve a named player who fails the age check, unless it is a dispensation.
  static decided<event> decide(const state&, const PlayerApprove&, const header&);

  /// Stores a team's verdicts on its players' ages, then answers the commands that waited for them.
  static decided<event> decide(const state&, const AgeChecked&, const header&);

  /// Decides the command that waited for a team's reply, or refuses it if it names a player who is
  /// not that team's.
  static decided<event> decide(const state&, const SquadChecked&, const header&);

  /// Learns what has changed in the season, then answers the commands that waited for it. The next
  /// season gets the rules of this one.
  static decided<event> decide(const state&, const DeskNews&, const header&);

  /// Stores which desks this one shares its records with, and what one of them has shared.
  static decided<event> decide(const state&, const DeskLink&, const header&);
  static decided<event> decide(const state&, const DeskShare&, const header&);

  /// Stores the league's merges and transfers.
  static decided<event> decide(const state&, const DeskPeople&, const header&);

  /// Carries out one step of rollover.undo.
  static decided<event> decide(const state&, const DeskUndoStep&, const header&);

  /// One report has become enough, or a command has waited too long for the divisions' settings.
  static decided<event> decide(const state&, const deadline_passed&, const header&);

  /// Sends changes on: disciplinary points to the table, records to the linked desks, suspensions
  /// to the next season, age limits to the teams, and alerts to the mail manager.
  static void add_consequences(const state& before, const header&, decision<event>& made);

  static void apply(state&, const event&);

  /// When the next report is enough, or the wait for the divisions' settings ends.
  static int64_t deadline_ms(const state&);
};

} // namespace touchline::actors
