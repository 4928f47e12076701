// Which emails a league's changes cause, and what they say, as a real mail server receives them.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/transfers.hpp"
#include "tests/league/mail/sunday_league.hpp"

using namespace touchline;
using namespace touchline::testing;

namespace {

struct league_with_cup : sunday_league {
  void in_cup(const std::string& name, const std::string& text) {
    send(name, "league: 'sunday.101' season: '2026-27' " + text);
  }

  /// Its first round is on Sunday 13 December: Ash v Elm and Birch v Cedar.
  void create_cup(const std::string& format) {
    in_cup("cup.create", "league_name: 'Sunday Cup' teams { team: 'ash' name: 'Ash' } "
                         "teams { team: 'birch' name: 'Birch' } "
                         "teams { team: 'cedar' name: 'Cedar' } teams { team: 'elm' name: 'Elm' } "
                         "format { "
                           + format + " }");
    in_cup("cup.draw", "ties { home: 'ash' away: 'elm' } ties { home: 'birch' away: 'cedar' }");
  }
};

const std::string one_match = "rules { format: ONE_MATCH } rounds { dates: '2026-12-13' }";

} // namespace

BOOST_AUTO_TEST_SUITE(with_a_server, *boost::unit_test::precondition(has_mail_server))

BOOST_FIXTURE_TEST_CASE(quick_changes_are_one_email_and_a_change_that_is_undone_is_none,
                        sunday_league) {
  send("ground.create", "pyramid: 'sunday' name: 'Ash Park' teams: 'ash'");
  add_account("sunday/rita", "Rita", "VIEWER");
  in_division("desk.update", "rules { referees: true }");
  in_division("referee.appoint", "number: 1 account: 'sunday/rita' name: 'Rita'");
  subscribe({"ash"});
  in_division("fixture.update", "number: 1 date: '2026-12-16'");
  in_division("fixture.update", "number: 1 date: '2026-12-12'");
  collect().are({});
  in_division("fixture.update", "number: 1 ground: 'Sports Hall'");
  const std::vector<std::string> ground{
    "Only the ground has changed. The date is still Saturday 12 December 2026, 15:00.",
    "New ground: Sports Hall (was Ash Park)"};
  const auto moved = collect();
  moved.are({"ash: Fixture change: Ash v Birch", "rita: Your match has changed: Ash v Birch"})
    .tell("ash", ground)
    .tell("rita", ground);
  BOOST_TEST(moved.emails.at(0)["headers"]["date"].get<std::string>().ends_with("+0100"));
  in_division("fixture.update", "number: 7 time: '11:00'");
  time.advance(actors::gathering_ms / 2);
  in_division("referee.appoint", "number: 1");
  in_division("referee.appoint", "number: 1 account: 'sunday/rita' name: 'Rita'");
  in_division("referee.appoint", "number: 2 account: 'sunday/rita' name: 'Rita'");
  in_division("referee.appoint", "number: 2");
  in_division("fixture.add", "home: 'ash' away: 'gum' date: '2027-01-09'");
  collect()
    .are({"ash: 2 fixture changes"})
    .tell("ash", {"Fixture change: Elm v Ash", "New match: Ash v Gum"});
}

BOOST_FIXTURE_TEST_CASE(an_email_whose_reason_has_gone_is_not_sent, sunday_league) {
  add_account("sunday/secretary", "Sue", "LEAGUE_ADMINISTRATOR");
  send("player.add", "league: 'sunday' team: 'ash' player { name: 'Nell New' shirt_number: 9 }");
  in_division("desk.update", "rules { referees: true cards: true registration: true }");
  subscribe({"ash", "birch", "cedar", "elm"});
  collect_at(12, 17);
  in_division("result.report", "team: 'ash' number: 1 score { home: 2 }");
  in_division("result.report", "team: 'birch' number: 1 score { home: 3 }");
  in_division("result.report", "team: 'birch' number: 1 score { home: 2 }");
  in_division("fixture.update", "number: 2 time: '14:00'");
  in_division("result.create", "number: 2 score { home: 1 }");
  in_division("player.register", "team: 'ash' players { player: 'ash.1' name: 'Nell New' }");
  in_division("player.approve", "team: 'ash' approved: true");
  in_division("match.report", "number: 1 cards { team: 'birch' name: 'Bert' kind: RED }");
  in_division("match.report", "number: 1");
  in_division("referee.appoint", "number: 7 account: 'sunday/rita' name: 'Rita'");
  in_division("referee.answer", "number: 7 account: 'sunday/rita'");
  in_division("referee.appoint", "number: 7 account: 'sunday/sam' name: 'Sam'");
  TransferProposal offer;
  offer.ParseFromString(
    send("transfer.propose", "league: 'sunday' team: 'ash' with: 'elm' player: 'ash.1'"));
  send("transfer.decline", "league: 'sunday' team: 'ash' proposal: '" + offer.proposal() + "'");
  in_division("fixture.request", "team: 'cedar' number: 6 postponed: true");
  in_division("fixture.answer", "request: 1");
  in_division("mail.remind", "number: 1 teams: 'ash'");
  in_division("mail.remind", "number: 6 teams: 'ash'");
  collect().are({"cedar: Request declined: Birch v Cedar"});
  // The reminder to confirm the first score.
  collect_at(13, 18).are({});
}

BOOST_FIXTURE_TEST_CASE(a_referee_is_told_of_a_disputed_score_and_of_the_decision, sunday_league) {
  add_account("sunday/rita", "Rita", "VIEWER");
  in_division("desk.update", "rules { referees: true }");
  in_division("referee.appoint", "number: 1 account: 'sunday/rita' name: 'Rita'");
  subscribe({"ash"});
  collect_at(12, 17);
  in_division("result.create", "number: 1 score { home: 2 }");
  const std::string report = "number: 1 account: 'sunday/rita' score { home: 1 }";
  in_division("match.report", report);
  collect()
    .are({"ash: Disputed score: Ash v Birch", "rita: Disputed score: Ash v Birch"})
    .tell("rita", {"You reported 1–0. The saved result is 2–0. The league will decide.",
                   "referee?match=1"});
  in_division("report.drop", "number: 1");
  collect()
    .are({"rita: Result decided: Ash v Birch"})
    .tell("rita", {"You reported 1–0. The league has decided that the result is 2–0."});
  in_division("match.report", report);
  in_division("result.correct", "number: 1 score { home: 1 }");
  collect()
    .are({"rita: Result decided: Ash v Birch"})
    .tell("rita", {"The league has accepted your score. The result is 1–0."});
  in_division("match.report", report);
  collect().are({});
}

BOOST_FIXTURE_TEST_CASE(a_club_is_told_of_a_suspension_before_and_after_it_signs_the_player,
                        sunday_league) {
  send("league.configure",
       "league: 'sunday' rules { windows { name: 'Always' from: '01-01' to: '12-31' } }");
  send("player.add", "league: 'sunday' team: 'ash' player { name: 'Nell New' shirt_number: 9 }");
  in_division("player.suspend",
              "team: 'ash' player: 'ash.1' name: 'Nell New' matches: 2 reason: 'unpaid fine'");
  subscribe({"ash", "elm"});
  TransferProposal offer;
  offer.ParseFromString(
    send("transfer.propose", "league: 'sunday' team: 'ash' with: 'elm' player: 'ash.1'"));
  collect()
    .are({"elm: Transfer offer from Ash"})
    .tell("elm", {"The player is suspended for 2 more matches."})
    .withhold("elm", "unpaid");
  send("transfer.accept", "league: 'sunday' team: 'elm' proposal: '" + offer.proposal() + "'");
  collect()
    .are({"elm: New player suspended: Elm"})
    .tell("elm", {"Nell New: 2 matches", "club/elm?show=suspensions"})
    .withhold("elm", "unpaid");

  const std::string lower = "league: 'sunday.2' season: '2026-27' ";
  send("pyramid.update",
       "pyramid: 'sunday' divisions { league: 'sunday' name: 'Premier Division' tier: 1 } "
       "divisions { league: 'sunday.2' name: 'Division Two' tier: 2 }");
  send("fixturelist.generate", lower
                                 + "league_name: 'Division Two' teams { team: 'ivy' name: 'Ivy' } "
                                   "teams { team: 'oak' name: 'Oak' } fixtures { number: 1 home: "
                                   "'ivy' away: 'oak' date: '2026-12-19' }");
  send("desk.update", lower + "rules { cards: true }");
  subscribe({"ivy"});
  send("transfer.out", "league: 'sunday' team: 'elm' player: 'ash.1' to_team: 'ivy'");
  collect()
    .are({"ivy: New player suspended: Ivy"})
    .tell("ivy", {"sunday.2/2026-27/club/ivy?show=suspensions"});
}

BOOST_FIXTURE_TEST_CASE(an_email_is_not_sent_to_somebody_who_turned_it_off_or_lost_the_team,
                        sunday_league) {
  send("account.create", "account: 'sunday/kim' name: 'Kim' role: TEAM_OWNER teams: 'birch'");
  give_address("sunday/kim");
  subscribe({"birch", "cedar"});
  in_division("fixture.request", "team: 'cedar' number: 6 postponed: true reason: 'a funeral'");
  send("account.update", "account: 'sunday/kim' teams: 'gum'");
  collect().are({"birch: Request to rearrange: Birch v Cedar"});
  in_division("fixture.consent", "request: 1 team: 'birch' reason: 'too late'");
  collect().tell("cedar", {"Birch object: too late"});
  in_division("fixture.answer", "request: 1");
  send("account.setmail", "account: 'sunday/cedar' off: CHANGE_REQUESTS");
  collect().are({"birch: Request declined: Birch v Cedar"});
}

BOOST_FIXTURE_TEST_CASE(a_notice_that_is_removed_while_the_server_is_down_is_not_sent,
                        sunday_league) {
  subscribe({"ash"});
  server.reply_to("RCPT", "451 4.3.0 Try again later");
  for (const std::string title : {"Mistake", "Meeting"})
    send("notice.post", "pyramid: 'sunday' email: true text: 'Friday' title: '" + title + "'");
  BOOST_TEST_REQUIRE(eventually([this] {
    Mail queue;
    queue.ParseFromString(send("mail.get", "pyramid: 'sunday'"));
    return !queue.letters(0).reason().empty();
  }));
  send("notice.remove", "pyramid: 'sunday' notice: 1");
  server.accept("RCPT");
  collect().are({"ash: Meeting"});
}

BOOST_FIXTURE_TEST_CASE(the_server_administrator_stands_in_for_a_league_without_one,
                        sunday_league) {
  add_account("chief", "Chief", "OPERATOR");
  open_season("pub", "Pub League");
  send("player.add", "league: 'sunday' team: 'ash' player { name: 'Nell New' shirt_number: 9 }");
  subscribe({"elm"});
  in_division("fixture.request", "team: 'cedar' number: 6 postponed: true");
  send("fixture.request", "league: 'pub' season: '2026-27' team: 'ash' number: 1 postponed: true");
  send("transfer.propose", "league: 'sunday' team: 'ash' player: 'ash.1'");
  collect()
    .are({"chief: Request to decide: Birch v Cedar", "chief: Transfer offer from Ash",
          "chief: Request to decide: Ash v Birch | Pub League"})
    .tell("chief", {"Ash want to sell Nell New to a club outside the league"});
  add_account("sunday/secretary", "Sue", "LEAGUE_ADMINISTRATOR");
  collect();
  in_division("fixture.request", "team: 'fir' number: 3 postponed: true");
  send("transfer.propose", "league: 'sunday' team: 'ash' with: 'elm' player: 'ash.1'");
  collect()
    .are({"secretary: Request to decide: Fir v Gum", "elm: Transfer offer from Ash"})
    .withhold("elm", "Nell");
}

BOOST_FIXTURE_TEST_CASE(a_cup_draw_is_one_email_and_changes_and_reminders_name_the_round,
                        league_with_cup) {
  subscribe({"ash"});
  create_cup("rules { format: TWO_LEGS } rounds { dates: '2026-12-13' dates: '2026-12-16' }");
  collect()
    .are({"ash: 2 new matches"})
    .tell("ash", {"New cup match: Ash v Elm (Sunday Cup, Semi-finals, first leg)",
                  "Elm v Ash (Sunday Cup, Semi-finals, second leg)", "Wednesday 16 December"});
  in_cup("fixture.update", "number: 1 time: '11:00'");
  collect()
    .are({"ash: Fixture change: Ash v Elm (Sunday Cup, Semi-finals, first leg)"})
    .tell("ash", {"Now: Sunday 13 December 2026, 11:00", "sunday.101/2026-27/club/ash?match=1"});
  collect_at(14, 7)
    .are({"ash: 2 results needed", "ash: Weekly summary from Millbrook League"})
    .tell("ash", {"Result needed: Ash v Elm (Sunday Cup, Semi-finals",
                  "Elm v Ash (Sunday Cup, Semi-finals, second leg): Wednesday 16 December"});
}

BOOST_FIXTURE_TEST_CASE(a_cup_score_that_counts_after_two_days_announces_the_next_round,
                        league_with_cup) {
  create_cup(one_match);
  give_address("sunday/elm", "off: WEEKLY_SHEET off: MISSING_RESULTS");
  collect();
  collect_at(13, 16);
  time.set(13, 17);
  in_cup("result.create", "number: 2 score { home: 1 }");
  in_cup("result.report", "team: 'ash' number: 1 score { away: 1 }");
  collect()
    .are({"elm: Confirm the score: Ash v Elm (Sunday Cup, Semi-finals)"})
    .tell("elm", {"becomes the result on Tuesday 15 December 2026, 18:00."});
  collect_at(15, 7).are(
    {"elm: Reminder to confirm the score: Ash v Elm (Sunday Cup, Semi-finals)"});
  collect_at(15, 18).are({"elm: New cup match: Elm v Birch (Sunday Cup, Final)"});
}

BOOST_FIXTURE_TEST_CASE(an_overturned_result_cancels_the_final_that_was_played, league_with_cup) {
  create_cup(one_match);
  for (const std::string number : {"1", "2", "3"})
    in_cup("result.create", "score { home: 1 } number: " + number);
  give_address("sunday/elm", "language: 'de'");
  subscribe({"ash"});
  in_cup("result.correct", "number: 1 score { home: 1 award: TO_AWAY } confirm: true");
  collect()
    .are({"ash: Fixture change: Ash v Birch (Sunday Cup, Final)",
          "elm: Neues Pokalspiel: Elm – Birch (Sunday Cup, Finale)"})
    .tell("ash", {"cancelled, because the draw or an earlier result has changed"});
}

BOOST_FIXTURE_TEST_CASE(a_league_is_the_sender_of_its_emails_and_they_name_the_pitch,
                        sunday_league) {
  const std::string league = "pyramid: 'sunday' divisions { league: 'sunday' name: 'One' tier: 1 } "
                             "settings { name: 'Müller, Sons & \"Friends\" League' ";
  send("pyramid.update", league + "sender_address: 'secretary@elsewhere.test' }");
  give_address("sunday/ash");
  const auto headers = collect().emails.at(0)["headers"];
  BOOST_TEST(has(headers["from"], "Müller, Sons"), headers.dump());
  BOOST_TEST(has(headers["from"], "<office@league.test>"), headers.dump());
  BOOST_TEST(has(headers["reply-to"], "<secretary@elsewhere.test>"), headers.dump());

  send("pyramid.update",
       league + "sender_name: 'Fixtures Secretary' sender_address: 'fixtures@sunday.test' }");
  send("ground.create", "pyramid: 'sunday' name: 'Ash Park' teams: 'ash'");
  in_division("fixtures.change", "matches { number: 7 reverse: true pitch: 'Pitch 2' }");
  const auto swapped = collect();
  swapped.tell("ash", {"Fixture change: Ash v Elm", "The home and away teams have been swapped.",
                       "New ground: Ash Park, Pitch 2"});
  const auto& email = swapped.emails.at(0);
  BOOST_TEST(email["headers"]["from"] == "Fixtures Secretary <fixtures@sunday.test>");
  BOOST_TEST(has(email["headers"]["subject"], "Müller, Sons"));
  BOOST_TEST(!email["headers"].contains("reply-to"));
}

BOOST_FIXTURE_TEST_CASE(each_club_reads_of_a_change_in_its_own_language, sunday_league) {
  give_address("sunday/birch", "language: 'de'");
  // There is no translation for this one.
  give_address("sunday/cedar", "language: 'zz'");
  collect();
  in_division("fixture.update", "number: 6 date: '2026-12-20' time: '11:00'");
  const auto changed = collect();
  changed.are({"birch: Spielplanänderung: Birch – Cedar", "cedar: Fixture change: Birch v Cedar"})
    .tell("birch", {"Neu: Sonntag, 20. Dezember 2026, 11:00 Uhr",
                    "E-Mails zu Spielplanänderungen abbestellen", "maschinell übersetzt"})
    .withhold("cedar", "translated");
  for (const auto& email : changed.emails) {
    const auto* language = email["to"] == "birch@league.test" ? "de" : "en";
    BOOST_TEST(email["headers"]["content-language"] == language);
    BOOST_TEST(email["headers"]["list-unsubscribe-post"] == "List-Unsubscribe=One-Click");
  }
}

BOOST_AUTO_TEST_SUITE_END()
