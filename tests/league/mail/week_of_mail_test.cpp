// A whole week of a league, as a real mail server receives it: exactly who gets which email.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/access/embedded_access.hpp"
#include "nodes/front/front.hpp"
#include "tests/league/mail/sunday_league.hpp"
#include "tests/support/front/http_client.hpp"

#include <set>
#include <sstream>

using namespace touchline;
using namespace touchline::testing;

namespace {

const std::string site = "https://league.test";
const std::string division_page = site + "/league/sunday/2026-27/";

/// Fir and Gum have no address, Birch reads German, and another league shares the server.
void invite_everybody(sunday_league& x) {
  x.open_season("pub", "Pub League");
  x.add_account("pub/landlord", "Lee Landlord", "LEAGUE_ADMINISTRATOR");
  x.add_account("sunday/secretary", "Sue Secretary", "LEAGUE_ADMINISTRATOR");
  x.add_account("sunday/rita", "Rita Reed", "VIEWER");
  x.add_account("sunday/sam", "Sam Stone", "VIEWER");
  for (const std::string team : {"ash", "cedar", "elm"})
    x.give_address("sunday/" + team);
  x.give_address("sunday/birch", "language: 'de'");
  x.collect().are(
    {"landlord: Your account at Pub League", "secretary: Your account at Millbrook League",
     "rita: Your account at Millbrook League", "sam: Your account at Millbrook League",
     "ash: Your account at Millbrook League", "birch: Ihr Konto bei Millbrook League",
     "cedar: Your account at Millbrook League", "elm: Your account at Millbrook League"});
}

void appoint_referees(sunday_league& x) {
  x.in_division("desk.update", "rules { referees: true cards: true registration: true }");
  x.in_division("referee.appoint", "number: 1 account: 'sunday/rita' name: 'Rita Reed'");
  x.in_division("referee.appoint", "number: 7 account: 'sunday/rita' name: 'Rita Reed'");
  x.collect()
    .are({"rita: Referee appointments: 2 matches"})
    .tell("rita", {"Referee appointment: Ash v Birch", "Date: Saturday 12 December 2026, 15:00",
                   division_page + "referee?match=1", division_page + "referee?match=7"});
  x.in_division("referee.answer", "number: 1 account: 'sunday/rita' accepts: true");
  x.in_division("referee.answer", "number: 7 account: 'sunday/rita' reason: 'at a wedding'");
  x.collect()
    .are({"secretary: Referee needed: Elm v Ash"})
    .tell("secretary",
          {"Rita Reed has declined", "Reason: at a wedding", division_page + "weekend?match=7"});
  x.in_division("referee.appoint", "number: 7 account: 'sunday/sam' name: 'Sam Stone'");
  x.collect().are({"sam: Referee appointment: Elm v Ash"});
}

void deal_with_players(sunday_league& x) {
  x.send("player.add", "league: 'sunday' team: 'ash' player { name: 'Nell New' shirt_number: 9 }");
  x.in_division("player.register", "team: 'ash' players { player: 'ash.1' name: 'Nell New' }");
  x.send("transfer.propose", "league: 'sunday' team: 'elm' with: 'ash' buys: true player: 'ash.1' "
                             "fee { minor_units: 2500 currency: 'GBP' }");
  x.collect()
    .are({"secretary: Registrations to decide: Ash", "ash: Transfer offer from Elm"})
    .tell("secretary", {"Ash have asked to register 1 player in Premier Division."})
    .tell("ash", {"Elm would like to sign Nell New.", "Fee: £25.00",
                  division_page + "club/ash?show=transfers"});
}

void post_notice(sunday_league& x) {
  x.send("notice.post", "pyramid: 'sunday' title: 'Annual meeting' email: true "
                        "text: 'It is on Friday at <b>eight</b>.\\n\\nPlease send one official.'");
  const auto sent = x.collect();
  sent
    .are({"ash: Annual meeting", "birch: Annual meeting", "cedar: Annual meeting",
          "elm: Annual meeting"})
    .tell("elm", {"It is on Friday at <b>eight</b>.", "Please send one official.",
                  site + "/notices/sunday"});
  for (const auto& email : sent.emails)
    BOOST_TEST(has(email["html"], "at &lt;b&gt;eight"));
}

void rearrange_on_request(sunday_league& x) {
  x.in_division("fixture.request",
                "team: 'cedar' number: 6 date: '2026-12-20' reason: 'our keeper is in hospital'");
  x.collect()
    .are({"birch: Verlegungsantrag: Birch – Cedar", "secretary: Request to decide: Birch v Cedar"})
    .tell("birch", {"Beantragt: Sonntag, 20. Dezember 2026, 15:00 Uhr", "keeper is in hospital",
                    division_page + "club/birch?match=6"})
    .tell("secretary", {"Birch have not replied yet.", "keeper is in hospital"});
  x.in_division("fixture.consent", "request: 1 team: 'birch' agrees: true");
  x.collect()
    .are({"cedar: Reply to your request: Birch v Cedar",
          "secretary: Request to decide: Birch v Cedar"})
    .tell("cedar", {"Birch agree."})
    .tell("secretary", {"Birch agree.", division_page + "weekend?match=6"});
  x.in_division("fixture.answer", "request: 1 granted: true reason: 'Get well soon'");
  x.collect()
    .are({"cedar: Request approved: Birch v Cedar", "cedar: Fixture change: Birch v Cedar",
          "birch: Spielplanänderung: Birch – Cedar"})
    .tell("cedar", {"Get well soon"})
    .tell("birch", {"Neu: Sonntag, 20. Dezember", "Bisher: Samstag, 19. Dezember"});
}

void move_matches(sunday_league& x) {
  for (const auto* change : {"date: '2026-12-21'", "date: '2026-12-20'", "time: '10:30'"}) {
    x.in_division("fixture.update", std::string{"number: 7 "} + change);
    x.time.advance(actors::gathering_ms / 2);
  }
  const std::vector<std::string> dates{"Now: Sunday 20 December 2026, 10:30",
                                       "Was: Saturday 19 December 2026, 15:00"};
  x.collect()
    .are({"ash: Fixture change: Elm v Ash", "elm: Fixture change: Elm v Ash",
          "sam: Your match has changed: Elm v Ash"})
    .tell("ash", dates)
    .tell("ash", {division_page + "club/ash?match=7"})
    .tell("sam", dates)
    .withhold("elm", "21 December");
  x.in_division("referee.appoint", "number: 7 account: 'sunday/rita' name: 'Rita Reed'");
  x.in_division("fixture.update", "number: 5 postponed: true reason: 'frozen pitch'");
  x.collect()
    .are({"sam: Appointment cancelled: Elm v Ash", "rita: Referee appointment: Elm v Ash",
          "cedar: Fixture change: Gum v Cedar"})
    .tell("cedar", {"Now: postponed", "Was: Sunday 13 December", "Reason: frozen pitch"});
}

void report_on_saturday(sunday_league& x) {
  x.in_division("result.report", "team: 'ash' number: 1 score { home: 2 away: 1 }");
  x.in_division("match.report",
                "number: 1 account: 'sunday/rita' text: 'A parent ran onto the pitch.' "
                "cards { team: 'birch' name: 'Bert Boot' kind: RED }");
  x.in_division("result.report", "team: 'cedar' number: 2 score { home: 1 }");
  x.in_division("result.report", "team: 'elm' number: 2 score { home: 1 away: 1 }");
  x.in_division("result.create", "number: 3 score { award: TO_AWAY }");
  x.collect()
    .are({"birch: Ergebnis bestätigen: Ash – Birch", "birch: Spieler gesperrt: Birch",
          "secretary: Referee's note: Ash v Birch", "secretary: Disputed score: Cedar v Elm",
          "cedar: Disputed score: Cedar v Elm", "elm: Disputed score: Cedar v Elm"})
    .tell("birch", {"Ash – Birch: 2:1", "am Montag, 14. Dezember 2026, 18:00 Uhr gewertet",
                    "Bert Boot: 1 Spiel (Rote Karte am Samstag, 12. Dezember 2026)",
                    division_page + "club/birch?show=suspensions"})
    .tell("secretary", {"A parent ran onto the pitch.", division_page + "weekend?match=2"})
    .tell("elm", {"Reported by Cedar: 1–0", "Reported by Elm: 1–1"});
}

void start_next_week(sunday_league& x) {
  const std::string weekly = ": Weekly summary from Millbrook League";
  x.collect_at(14, 6)
    .are({"elm: Result needed: Elm v Fir", "ash" + weekly, "cedar" + weekly, "elm" + weekly,
          "rita" + weekly, "sam" + weekly, "secretary" + weekly,
          "birch: Wochenüberblick von Millbrook League",
          "landlord: Weekly summary from Pub League"})
    .tell("elm", {division_page + "club/elm?match=4"})
    .tell("ash", {"Cedar v Elm: 1–0", "Fir v Gum: away walkover", "Gum v Cedar: postponed",
                  "Ash v Birch: no result yet", "Elm v Ash: Sunday 20 December 2026, 10:30",
                  "Cedar, 3 points from 1 match"})
    .withhold("landlord", "Millbrook");
  for (const auto expected : {Reminder::QUEUED, Reminder::ALREADY_REMINDED}) {
    Reminders answer;
    answer.ParseFromString(x.in_division("mail.remind", "number: 4 teams: 'elm' teams: 'fir'"));
    BOOST_TEST_REQUIRE(answer.reminders_size() == 2);
    BOOST_TEST(answer.reminders(0).outcome() == expected);
    BOOST_TEST(answer.reminders(1).outcome() == Reminder::NO_ADDRESS);
  }
  x.collect().are({"elm: Result needed: Elm v Fir"});
}

void check_senders_and_secrets(const std::vector<nlohmann::json>& emails) {
  for (const auto& email : emails) {
    const auto label = inbox::label_of(email);
    const auto text = email["text"].get<std::string>();
    const std::string league = label.starts_with("landlord") ? "Pub League" : "Millbrook League";
    BOOST_TEST(email["headers"]["from"] == league + " <office@league.test>");
    BOOST_TEST((has(email["headers"]["subject"], league) && text.starts_with(league)), label);
    BOOST_TEST(email["headers"].contains("list-unsubscribe") == !has(text, "/#/invitation/"),
               label);
    if (has(text, "wedding") || has(text, "A parent ran"))
      BOOST_TEST(label.starts_with("secretary"), label);
    if (has(text, "hospital"))
      BOOST_TEST((label.starts_with("secretary") || label.starts_with("birch")), label);
    if (has(text, "Bert Boot"))
      BOOST_TEST(label.starts_with("birch"), label);
  }
}

/// Serves the league's data over HTTP, and opens every link.
void check_links(const nodes::configuration& node, const std::vector<nlohmann::json>& emails) {
  std::set<std::string> paths;
  for (const auto& email : emails) {
    std::istringstream words{email["text"].get<std::string>()};
    for (std::string word; words >> word;)
      if (word.starts_with(site)) {
        BOOST_TEST(has(email["html"], "href=\"" + word + '"'), word);
        paths.insert(word.substr(site.size(), word.find('#') - site.size()));
      }
  }
  BOOST_TEST(paths.size() > 30u);
  const auto access = std::move(nodes::embedded_access::start(node).value());
  front::front_configuration config;
  config.server.listen.port = 0;
  config.sends_mail = true;
  config.public_reads = true;
  const auto served
    = std::move(front::front::start(*access, access->key().value(), config).value());
  for (const auto& path : paths) {
    const auto reply = http_client{served->port()}.ask("GET", path, {{"Accept", "text/html"}});
    BOOST_TEST((reply.status == 200 && reply.header("content-type").starts_with("text/html")),
               path << " is answered with " << reply.status);
  }
}

} // namespace

BOOST_AUTO_TEST_CASE(everybody_who_must_act_gets_one_email_with_a_working_link,
                     *boost::unit_test::precondition(has_mail_server)) {
  sunday_league x;
  invite_everybody(x);
  appoint_referees(x);
  x.collect_at(8, 12).are({});
  deal_with_players(x);
  post_notice(x);
  x.collect_at(9, 12).are({});
  rearrange_on_request(x);
  x.collect_at(11, 12).are({});
  move_matches(x);
  x.collect_at(12, 7).are({});
  x.time.set(12, 17);
  report_on_saturday(x);
  // Each of Saturday's matches has a result or a report, so the daily check finds none missing.
  x.collect_at(13, 16).are({});
  x.in_division("result.create", "number: 2 score { home: 1 }");
  x.collect_at(13, 18)
    .are({"birch: Erinnerung, Ergebnis bestätigen: Ash – Birch"})
    .tell("birch",
          {"am Montag, 14. Dezember 2026, 18:00 Uhr", division_page + "club/birch?match=1"});
  start_next_week(x);
  x.collect_at(14, 18).are({});
  FixtureList list;
  list.ParseFromString(x.in_division("fixturelist.get", ""));
  BOOST_TEST(list.fixtures(0).score().home() == 2u);

  const auto emails = x.server.letters();
  check_senders_and_secrets(emails);
  x.stop();
  check_links(x.configuration(), emails);
}
