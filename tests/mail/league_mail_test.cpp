// What a league tells its clubs by mail, over some days of a December that pass quickly.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/calendars.hpp"
#include "messages/cups.hpp"
#include "messages/grounds.hpp"
#include "messages/leagues.hpp"
#include "messages/mail.hpp"
#include "nodes/cluster/cluster_node.hpp"
#include "server/mail/mail_sender.hpp"
#include "tests/actors/test_node.hpp"
#include "tests/mail/mail_server.hpp"

#include <atomic>
#include <map>
#include <optional>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

/// Begins on Saturday 12 December 2026 at 12:00 UTC, and can be put forward.
class december final : public actors::clock {
public:
  int64_t now_ms() const override {
    constexpr int64_t noon = 1'797'076'800'000;
    return noon + ahead_ms + actors::system_clock().steady_ms() - begun_ms_;
  }
  int64_t steady_ms() const override { return actors::system_clock().steady_ms(); }

  std::atomic<int64_t> ahead_ms = 0;

private:
  const int64_t begun_ms_ = actors::system_clock().steady_ms();
};

Fixture match(uint32_t number, const std::string& home, const std::string& away,
              const std::string& date) {
  Fixture x;
  x.set_number(number);
  x.set_home(home);
  x.set_away(away);
  x.set_date(date);
  x.set_time("15:00");
  return x;
}

/// A league of four clubs, two of which have an address for mail.
struct sunday_league {
  explicit sunday_league(const mail_server& server) {
    nodes::cluster_node_setup setup;
    setup.config.data_directory = folder.path() / "data";
    setup.config.runtime = test_node::quick_options();
    setup.seams.time = &time;
    node = std::move(nodes::cluster_node::start(setup).value());
    client = std::make_unique<actors::client>(node->system(), node->runtime().routes(), time);
    for (auto* name : {"Ash", "Birch", "Cedar", "Elm"})
      send(team_create(name, "sunday"));
    FixtureListGenerate season;
    season.set_league("sunday");
    season.set_season("2026-27");
    season.set_league_name("Sunday League");
    for (auto* name : {"Ash", "Birch", "Cedar", "Elm"}) {
      auto& team = *season.add_teams();
      team.set_name(name);
      team.set_team(name);
      (*team.mutable_team())[0] = static_cast<char>(name[0] + ('a' - 'A'));
    }
    *season.add_fixtures() = match(1, "ash", "birch", "2026-12-12");
    *season.add_fixtures() = match(2, "cedar", "elm", "2026-12-12");
    *season.add_fixtures() = match(3, "birch", "cedar", "2026-12-19");
    *season.add_fixtures() = match(4, "elm", "ash", "2026-12-19");
    season.mutable_rules()->set_time_zone("Europe/Berlin");
    send(season);
    BOOST_TEST(node->runtime().settle(60'000));
    nodes::mail_settings settings;
    settings.server = "127.0.0.1";
    settings.port = static_cast<uint16_t>(server.port());
    settings.encryption = nodes::mail_encryption::none;
    settings.from = "office@league.test";
    settings.sender_domains = {"sunday.test"};
    settings.address = "https://league.test";
    settings.letters_per_minute = 6'000;
    sender = std::make_unique<mail::mail_sender>(
      mail::sender_surroundings{
        node->system(), node->runtime(),
        [this] { return std::optional{nodes::identity_key::open(folder.path() / "data").value()}; },
        &time},
      settings);
  }

  template <class Message>
  void send(const Message& message) {
    auto reply = client->ask("command/" + std::to_string(++sent), message);
    BOOST_TEST_REQUIRE(reply.ok(), reply.text);
  }

  void give_address(const std::string& club, const std::string& language = {}) {
    AccountSetMail x;
    x.set_account("sunday/" + club);
    x.set_mail(club + "@league.test");
    x.set_language(language);
    send(x);
  }

  /// A message about the league's cup.
  template <class Message>
  static Message in_cup() {
    Message x;
    x.set_league("sunday.101");
    x.set_season("2026-27");
    return x;
  }

  /// A cup of the four teams and its first round on Sunday 13 December: Ash v Elm and Birch
  /// v Cedar.
  void create_cup(TieFormat format) {
    auto cup = in_cup<CupCreate>();
    cup.set_league_name("Sunday Cup");
    for (auto [key, name] :
         {std::pair{"ash", "Ash"}, {"birch", "Birch"}, {"cedar", "Cedar"}, {"elm", "Elm"}}) {
      auto& team = *cup.add_teams();
      team.set_team(key);
      team.set_name(name);
    }
    cup.mutable_format()->mutable_rules()->set_format(format);
    auto& first = *cup.mutable_format()->add_rounds();
    first.add_dates("2026-12-13");
    if (format == TWO_LEGS)
      first.add_dates("2026-12-16");
    send(cup);
    draw({{"ash", "elm"}, {"birch", "cedar"}});
  }

  void draw(std::initializer_list<std::pair<const char*, const char*>> ties) {
    auto x = in_cup<CupDraw>();
    for (auto [home, away] : ties) {
      auto& tie = *x.add_ties();
      tie.set_home(home);
      tie.set_away(away);
    }
    send(x);
  }

  void home_win_in_cup(uint32_t number) {
    auto result = in_cup<ResultCreate>();
    result.set_number(number);
    result.mutable_score()->set_home(1);
    send(result);
  }

  december time;
  temporary_folder folder;
  std::unique_ptr<nodes::cluster_node> node;
  std::unique_ptr<actors::client> client;
  std::unique_ptr<mail::mail_sender> sender;
  int sent = 0;
};

/// Texts by receiver and subject.
std::map<std::string, std::string> by_subject(const std::vector<json>& letters) {
  std::map<std::string, std::string> out;
  for (auto& x : letters)
    out[x["to"].get<std::string>() + ' ' + x["headers"]["subject"].get<std::string>()]
      += x["text"].get<std::string>();
  return out;
}

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

} // namespace

BOOST_AUTO_TEST_SUITE(with_a_server, *boost::unit_test::precondition(has_mail_server))

BOOST_AUTO_TEST_CASE(clubs_hear_of_moved_matches_missing_results_and_the_week) {
  mail_server server;
  sunday_league x{server};
  x.give_address("ash");
  x.give_address("birch");
  // Both have no password yet: they are invited.
  server.letters(2);
  FixtureUpdate moved;
  moved.set_league("sunday");
  moved.set_season("2026-27");
  moved.set_number(3);
  moved.set_date("2026-12-20");
  moved.set_time("11:00");
  moved.set_reason("frozen pitch");
  x.send(moved);
  ResultCreate result;
  result.set_league("sunday");
  result.set_season("2026-27");
  result.set_home("cedar");
  result.set_away("elm");
  result.mutable_score()->set_home(2);
  result.mutable_score()->set_away(1);
  x.send(result);
  auto letters = server.letters(3);
  auto texts = by_subject(letters);
  const auto& change = texts["birch@league.test Fixture change: Birch v Cedar"];
  BOOST_TEST(has(change, "Birch v Cedar: now on Sunday 20 December 2026, 11:00 (frozen pitch)"),
             change);
  BOOST_TEST(letters.back()["headers"]["date"].get<std::string>().ends_with("+0100"));
  // Monday morning.
  constexpr int64_t hour = 3'600'000;
  x.time.ahead_ms = 43 * hour;
  letters = server.letters(7);
  texts = by_subject(letters);
  BOOST_TEST(letters.size() == 7u);
  for (std::string club : {"ash", "birch"}) {
    const auto& missing = texts[club + "@league.test Result needed: Ash v Birch"];
    BOOST_TEST(has(missing, "Ash v Birch: Saturday 12 December 2026, 15:00"), missing);
    const auto& week = texts[club + "@league.test Weekly summary from Touchline"];
    BOOST_TEST(has(week, "Cedar v Elm: 2–1"), week);
    BOOST_TEST(has(week, "1. Cedar, 3 points from 1 match"), week);
    BOOST_TEST(has(week, "Elm v Ash: Saturday 19 December 2026, 15:00"), week);
  }
  const auto& headers = letters.back()["headers"];
  BOOST_TEST(headers["list-unsubscribe-post"] == "List-Unsubscribe=One-Click");
  BOOST_TEST(has(headers["list-unsubscribe"], "<https://league.test/v1/mail/"));
}

BOOST_AUTO_TEST_CASE(a_cup_draw_is_one_email_and_changes_and_reminders_name_the_round) {
  mail_server server;
  sunday_league x{server};
  x.give_address("ash");
  server.letters(1);
  x.create_cup(TWO_LEGS);
  auto texts = by_subject(server.letters(2));
  const auto drawn = texts["ash@league.test 2 new cup matches"];
  BOOST_TEST(has(drawn, "Ash v Elm (Sunday Cup, Semi-finals, first leg): Sunday 13 December"),
             drawn);
  BOOST_TEST(has(drawn, "Elm v Ash (Sunday Cup, Semi-finals, second leg): Wednesday 16"), drawn);
  auto moved = sunday_league::in_cup<FixtureUpdate>();
  moved.set_number(1);
  moved.set_time("11:00");
  x.send(moved);
  texts = by_subject(server.letters(3));
  BOOST_TEST(
    has(texts["ash@league.test Fixture change: Ash v Elm (Sunday Cup, Semi-finals, first leg)"],
        "now on Sunday 13 December 2026, 11:00"));
  // Monday morning.
  constexpr int64_t hour = 3'600'000;
  x.time.ahead_ms = 43 * hour;
  const auto letters = server.letters(5);
  texts = by_subject(letters);
  BOOST_TEST(letters.size() == 5u);
  BOOST_TEST(has(texts["ash@league.test 2 results needed"], "Ash v Elm (Sunday Cup, Semi-finals"));
  BOOST_TEST(has(texts["ash@league.test Weekly summary from Touchline"],
                 "Elm v Ash (Sunday Cup, Semi-finals, second leg): Wednesday 16 December"));
}

BOOST_AUTO_TEST_CASE(an_overturned_result_cancels_the_final_that_was_played) {
  mail_server server;
  sunday_league x{server};
  x.create_cup(ONE_MATCH);
  x.home_win_in_cup(1);
  x.home_win_in_cup(2);
  x.home_win_in_cup(3);
  BOOST_TEST(x.node->runtime().settle(60'000));
  x.give_address("ash");
  x.give_address("elm", "de");
  server.letters(2);
  auto overturned = sunday_league::in_cup<ResultCorrect>();
  overturned.set_number(1);
  overturned.mutable_score()->set_home(1);
  overturned.mutable_score()->set_award(TO_AWAY);
  overturned.set_confirm(true);
  x.send(overturned);
  auto texts = by_subject(server.letters(4));
  BOOST_TEST(has(texts["ash@league.test Fixture change: Ash v Birch (Sunday Cup, Final)"],
                 "cancelled, because the draw or an earlier result has changed"));
  BOOST_TEST(texts.contains("elm@league.test Neues Pokalspiel: Elm – Birch (Sunday Cup, Finale)"));
}

BOOST_AUTO_TEST_CASE(the_weekly_email_names_walkovers_and_postponed_matches) {
  mail_server server;
  sunday_league x{server};
  ResultCreate walkover;
  walkover.set_league("sunday");
  walkover.set_season("2026-27");
  walkover.set_home("ash");
  walkover.set_away("birch");
  walkover.mutable_score()->set_award(TO_AWAY);
  x.send(walkover);
  for (uint32_t number : {2U, 3U}) {
    FixtureUpdate postpone;
    postpone.set_postponed(true);
    postpone.set_league("sunday");
    postpone.set_season("2026-27");
    postpone.set_number(number);
    x.send(postpone);
  }
  x.give_address("ash");
  server.letters(1);
  x.time.ahead_ms = int64_t{43} * 3'600'000;
  std::string week;
  BOOST_TEST_REQUIRE(eventually([&] {
    week = by_subject(server.letters())["ash@league.test Weekly summary from Touchline"];
    return !week.empty();
  }));
  const auto next = week.find("This week's matches:");
  BOOST_TEST(has(week.substr(0, next), "Ash v Birch: away walkover"), week);
  BOOST_TEST(has(week.substr(0, next), "Cedar v Elm: postponed"), week);
  BOOST_TEST(has(week.substr(next), "Birch v Cedar: postponed"), week);
}

BOOST_AUTO_TEST_CASE(a_league_is_the_sender_of_its_emails_and_they_name_the_pitch) {
  mail_server server;
  sunday_league x{server};
  PyramidUpdate league;
  league.set_pyramid("sunday");
  league.mutable_settings()->set_name("Müller, Sons & \"Friends\" League");
  league.mutable_settings()->set_sender_address("secretary@elsewhere.test");
  league.add_divisions()->set_league("sunday");
  league.mutable_divisions(0)->set_name("Sunday League");
  league.mutable_divisions(0)->set_tier(1);
  x.send(league);
  x.give_address("ash");
  auto headers = server.letters(1).back()["headers"];
  BOOST_TEST(has(headers["from"], "Müller, Sons"), headers.dump());
  BOOST_TEST(has(headers["from"], "<office@league.test>"), headers.dump());
  BOOST_TEST(has(headers["reply-to"], "<secretary@elsewhere.test>"), headers.dump());

  league.mutable_settings()->set_sender_name("Fixtures Secretary");
  league.mutable_settings()->set_sender_address("fixtures@sunday.test");
  x.send(league);
  GroundCreate ground;
  ground.set_pyramid("sunday");
  ground.set_name("Ash Park");
  ground.add_teams("ash");
  x.send(ground);
  FixturesChange reversal;
  reversal.set_league("sunday");
  reversal.set_season("2026-27");
  auto& change = *reversal.add_matches();
  change.set_number(4);
  change.set_reverse(true);
  change.set_pitch("Pitch 2");
  x.send(reversal);
  const auto email = server.letters(2).back();
  BOOST_TEST(email["headers"]["from"] == "Fixtures Secretary <fixtures@sunday.test>");
  BOOST_TEST(!email["headers"].contains("reply-to"));
  BOOST_TEST(has(email["text"],
                 "Ash v Elm: home and away reversed, now on Saturday 19 December 2026, "
                 "15:00, Ash Park, Pitch 2"),
             email["text"]);
  BOOST_TEST(!has(email["text"], "not be played"), email["text"]);
}

BOOST_AUTO_TEST_CASE(each_club_reads_of_a_change_in_its_own_language) {
  mail_server server;
  sunday_league x{server};
  x.give_address("birch", "de");
  // There is no translation for this one.
  x.give_address("cedar", "zz");
  server.letters(2);
  FixtureUpdate moved;
  moved.set_league("sunday");
  moved.set_season("2026-27");
  moved.set_number(3);
  moved.set_date("2026-12-20");
  moved.set_time("11:00");
  x.send(moved);
  const auto emails = server.letters(4);
  auto texts = by_subject(emails);
  const auto& german = texts["birch@league.test Spielplanänderung: Birch – Cedar"];
  BOOST_TEST(has(german, "Birch – Cedar: jetzt am Sonntag, 20. Dezember 2026, 11:00 Uhr"), german);
  BOOST_TEST(has(german, "E-Mails zu Spielplanänderungen abbestellen"), german);
  BOOST_TEST(has(german, "maschinell übersetzt"), german);
  const auto& english = texts["cedar@league.test Fixture change: Birch v Cedar"];
  BOOST_TEST(has(english, "Birch v Cedar: now on Sunday 20 December 2026, 11:00"), english);
  BOOST_TEST(!has(english, "translated"), english);
  for (const auto& email : emails) {
    const auto* language = email["to"] == "birch@league.test" ? "de" : "en";
    BOOST_TEST(email["headers"]["content-language"] == language);
  }
}

BOOST_AUTO_TEST_SUITE_END()
