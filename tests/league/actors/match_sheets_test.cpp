// Line-ups, cards and what follows from them, registered players and referees: for leagues that
// want them.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/line_ups/line_ups.hpp"
#include "actors/league/team_manager/ledger.hpp"
#include "actors/league/team_manager/team.hpp"
#include "tests/support/actors/season_office.hpp"

using namespace touchline;
using namespace touchline::actors;
using namespace touchline::testing;

namespace {

/// A league that wants all of it.
struct strict_league : season_office {
  strict_league() {
    DeskUpdate rules;
    about(rules);
    auto& x = *rules.mutable_rules();
    x.set_line_ups(true);
    x.set_cards(true);
    x.set_referees(true);
    x.mutable_yellow_card_fine()->set_minor_units(200);
    x.mutable_yellow_card_fine()->set_currency("GBP");
    x.mutable_red_card_fine()->set_minor_units(1'000);
    x.mutable_red_card_fine()->set_currency("GBP");
    change(rules);
  }

  void change(const DeskUpdate& rules) { BOOST_TEST(to_desk(rules).text == ""); }

  told line_up(const std::string& team, uint32_t number, const std::vector<std::string>& players) {
    LineUpReport x;
    about(x);
    x.set_team(team);
    x.set_number(number);
    for (auto& name : players) {
      auto& player = *x.add_players();
      player.set_player((team + '.').append(name));
      player.set_name(name);
    }
    return to_desk(x);
  }

  /// Why each player of a line-up may not play.
  std::vector<std::string> barred(const std::string& team, uint32_t number,
                                  const std::vector<std::string>& players) {
    auto reply = line_up(team, number, players);
    BOOST_TEST(reply.text == "");
    LineUp line_up;
    line_up.ParseFromString(reply.reply);
    std::vector<std::string> result;
    for (auto& x : line_up.players())
      result.push_back(x.barred());
    return result;
  }

  static MatchReport cards(uint32_t number,
                           const std::vector<std::pair<std::string, CardKind>>& all,
                           const std::string& team = "ash") {
    MatchReport x;
    about(x);
    x.set_number(number);
    for (auto& [name, kind] : all) {
      auto& card = *x.add_cards();
      card.set_team(team);
      card.set_player((team + '.').append(name));
      card.set_name(name);
      card.set_kind(kind);
    }
    return x;
  }

  /// From now on.
  told suspend_anna(uint32_t matches) {
    PlayerSuspend x;
    about(x);
    x.set_team("ash");
    x.set_player("ash.anna");
    x.set_name("anna");
    x.set_matches(matches);
    return to_desk(x);
  }

  told appoint(uint32_t number, const std::string& account) {
    RefereeAppoint x;
    about(x);
    x.set_number(number);
    x.set_account(account);
    x.set_name("The Referee");
    return to_desk(x);
  }

  told answer(uint32_t number, const std::string& account, bool accepts) {
    RefereeAnswer x;
    about(x);
    x.set_number(number);
    x.set_account(account);
    x.set_accepts(accepts);
    return to_desk(x);
  }

  RefereeMatches of_referee(const std::string& account) {
    RefereeGet get;
    about(get);
    get.set_account(account);
    RefereeMatches reply;
    reply.ParseFromString(to_desk(get).reply);
    return reply;
  }
};

using lines = std::vector<std::string>;

} // namespace

BOOST_AUTO_TEST_CASE(leagues_that_do_not_want_it_are_not_troubled) {
  season_office season;
  LineUpReport line_up;
  season_office::about(line_up);
  line_up.set_team("ash");
  line_up.set_number(1);
  BOOST_TEST(has(season.to_desk(line_up).text, "rules.line_ups=true"));
  BOOST_TEST(
    has(season.to_desk(strict_league::cards(1, {{"anna", RED}})).text, "rules.cards=true"));
  PlayerRegister wanted;
  season_office::about(wanted);
  wanted.set_team("ash");
  BOOST_TEST(has(season.to_desk(wanted).text, "rules.registration=true"));
  RefereeAppoint referee;
  season_office::about(referee);
  referee.set_number(1);
  referee.set_account("sunday/ref");
  BOOST_TEST(has(season.to_desk(referee).text, "rules.referees=true"));
}

BOOST_AUTO_TEST_CASE(who_was_sent_off_misses_the_next_match_and_is_named_when_listed_all_the_same) {
  strict_league season;
  season.to_desk(strict_league::cards(1, {{"anna", RED}}));
  BOOST_TEST(season.barred("ash", 2, {"anna", "berta"}) == (lines{"red card on 2022-08-06", ""}),
             boost::test_tools::per_element());
  auto open = season.open();
  BOOST_TEST_REQUIRE(open.line_ups_size() == 1);
  BOOST_TEST(open.suspensions_size() == 1);
  BOOST_TEST(season.open("ash").suspensions(0).left() == 1u);
  BOOST_TEST(season.open("elm").suspensions_size() == 0);
  DeskUpdate rules;
  season_office::about(rules);
  rules.mutable_rules()->set_refuse_barred(true);
  season.change(rules);
  BOOST_TEST(season.line_up("ash", 2, {"anna"}).text
             == "anna is not eligible to play: red card on 2022-08-06.");
  // The match is played without her.
  season.record(2, 0, 0);
  BOOST_TEST(season.open().suspensions_size() == 0);
}

BOOST_AUTO_TEST_CASE(a_referee_sees_that_a_player_is_suspended_but_not_why) {
  strict_league season;
  season.to_desk(strict_league::cards(1, {{"anna", RED}}));
  season.appoint(2, "en/rita");
  season.line_up("ash", 2, {"anna"});
  BOOST_TEST(season.of_referee("en/rita").line_ups_size() == 0, "the opponents' is missing");
  season.record(2, 0, 0);
  const auto seen = season.of_referee("en/rita");
  BOOST_TEST_REQUIRE(seen.line_ups_size() == 1);
  BOOST_TEST(seen.line_ups(0).players(0).barred() == "suspended");
}

BOOST_AUTO_TEST_CASE(yellow_cards_add_up_and_a_card_that_was_wrong_leaves_nothing_behind) {
  strict_league season;
  DeskUpdate rules;
  season_office::about(rules);
  rules.mutable_rules()->set_yellow_cards(2);
  season.change(rules);
  season.to_desk(strict_league::cards(1, {{"anna", YELLOW}}));
  BOOST_TEST(season.open().suspensions_size() == 0);
  season.to_desk(strict_league::cards(2, {{"anna", YELLOW}}));
  BOOST_TEST_REQUIRE(season.open().suspensions_size() == 1);
  BOOST_TEST(season.open().suspensions(0).reason() == "reached 2 yellow cards on 2022-08-06");
  season.to_desk(strict_league::cards(1, {}));
  BOOST_TEST(season.open().suspensions_size() == 0);
}

BOOST_AUTO_TEST_CASE(clubs_pay_for_cards_and_get_back_what_they_paid_for_wrong_ones) {
  strict_league season;
  season.to_desk(strict_league::cards(1, {{"anna", RED}, {"berta", YELLOW}}));
  season.to_desk(strict_league::cards(1, {{"anna", RED}, {"berta", YELLOW}}));
  season.to_desk(strict_league::cards(1, {{"berta", YELLOW}}));
  std::vector<int64_t> amounts;
  for (auto& x : season.fines)
    amounts.push_back(x.amount().minor_units());
  BOOST_TEST(amounts == (std::vector<int64_t>{1'200, -1'200, 200}),
             boost::test_tools::per_element());
  BOOST_TEST(season.fines[0].reason() == "Cards in the match on 2022-08-06");
  lone_context<team> ash;
  InfoTeamCreated made;
  made.set_league("sunday");
  made.set_team("ash");
  made.set_name("Ash");
  ash.take(made);
  for (auto& x : season.fines)
    ash.take(x);
  BOOST_TEST(balance_of(ash.now().details(), "GBP") == -200);
  BOOST_TEST(ash.now().details().ledger(0).kind() == "fine");
}

BOOST_AUTO_TEST_CASE(the_league_decides_how_long_somebody_is_suspended) {
  strict_league season;
  season.to_desk(strict_league::cards(1, {{"anna", RED}}));
  PlayerSuspend longer;
  season_office::about(longer);
  longer.set_team("ash");
  longer.set_player("ash.anna");
  longer.set_name("anna");
  longer.set_number(1);
  longer.set_matches(3);
  longer.set_reason("violent conduct");
  BOOST_TEST(season.to_desk(longer).text == "");
  BOOST_TEST_REQUIRE(season.open().suspensions_size() == 1);
  BOOST_TEST(season.open().suspensions(0).left() == 3u);
  season.record(2, 0, 0);
  BOOST_TEST(season.open().suspensions(0).left() == 2u);
  longer.set_matches(0);
  season.to_desk(longer);
  BOOST_TEST(season.open().suspensions_size() == 0);
}

BOOST_AUTO_TEST_CASE(a_suspension_from_now_on_begins_with_the_next_match_without_a_result) {
  strict_league season;
  // Both matches of the team are today, and the first is over.
  season.line_up("ash", 1, {"anna"});
  season.record(1, 2, 0);
  BOOST_TEST(season.suspend_anna(2).text == "");
  BOOST_TEST(season.open().line_ups_size() == 0, "no ineligible player has played");
  BOOST_TEST_REQUIRE(season.open().suspensions_size() == 1);
  BOOST_TEST(season.open().suspensions(0).left() == 2u);
  BOOST_TEST(season.barred("ash", 2, {"anna"}) == lines{"suspended"},
             boost::test_tools::per_element());
  season.record(2, 0, 0);
  BOOST_TEST(season.open().suspensions(0).left() == 1u);
}

BOOST_AUTO_TEST_CASE(a_suspension_applies_to_a_replay_but_not_to_a_result_entered_again) {
  strict_league season;
  season.record(1, 2, 0);
  season.suspend_anna(2);
  ResultWithdraw withdraw;
  season_office::about(withdraw);
  withdraw.set_number(1);
  BOOST_TEST(season.to_league(withdraw).text == "");
  BOOST_TEST(season.barred("ash", 1, {"anna"}) == lines{""}, boost::test_tools::per_element());
  FixtureUpdate move;
  season_office::about(move);
  move.set_number(1);
  move.set_date("2022-08-27");
  BOOST_TEST(season.to_league(move).text == "");
  BOOST_TEST(season.barred("ash", 1, {"anna"}) == lines{"suspended"},
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_suspension_stored_by_an_earlier_release_counts_as_it_did) {
  strict_league season;
  season.record(1, 2, 0);
  MatchDeskEvent stored;
  auto& suspension = *stored.mutable_suspended();
  suspension.set_team("ash");
  suspension.set_name("anna");
  suspension.set_matches(2);
  suspension.set_date("2022-08-06");
  match_desk::apply(season.desk, stored);
  BOOST_TEST(season.open().suspensions(0).left() == 1u);
}

BOOST_AUTO_TEST_CASE(a_referees_note_is_unread_until_the_league_acknowledges_that_text) {
  strict_league season;
  season.appoint(1, "sunday/ref");
  auto report = strict_league::cards(1, {});
  report.set_account("sunday/ref");
  report.set_text("A parent ran onto the pitch.");
  season.to_desk(report);
  BOOST_TEST(season.open().sheets(0).unread());
  BOOST_TEST(!season.open("ash").sheets(0).unread(), "clubs do not learn that there is a note");
  NoteAcknowledge read;
  season_office::about(read);
  read.set_number(1);
  read.set_text("An earlier note.");
  BOOST_TEST(season.to_desk(read).code == CONFLICT);
  read.set_text(report.text());
  BOOST_TEST(season.to_desk(read).text == "");
  BOOST_TEST(!season.open().sheets(0).unread());
  season.to_desk(report);
  BOOST_TEST(!season.open().sheets(0).unread(), "the same note is not a task again");
  report.set_text("Two parents ran onto the pitch.");
  season.to_desk(report);
  BOOST_TEST(season.open().sheets(0).unread());
  report.clear_account();
  report.set_text("Written by the league itself.");
  season.to_desk(report);
  BOOST_TEST(!season.open().sheets(0).unread());
}

BOOST_AUTO_TEST_CASE(players_play_when_the_league_has_registered_them) {
  strict_league season;
  DeskUpdate rules;
  season_office::about(rules);
  rules.mutable_rules()->set_registration(true);
  season.change(rules);
  BOOST_TEST(season.barred("ash", 1, {"anna"}) == lines{"not registered"},
             boost::test_tools::per_element());
  PlayerRegister wanted;
  season_office::about(wanted);
  wanted.set_team("ash");
  auto& anna = *wanted.add_players();
  anna.set_player("ash.anna");
  anna.set_name("anna");
  BOOST_TEST(season.to_desk(wanted).text == "");
  BOOST_TEST(season.open().registrations_size() == 1);
  BOOST_TEST(season.barred("ash", 1, {"anna"}) == lines{"not registered"},
             boost::test_tools::per_element());
  PlayerApprove approve;
  season_office::about(approve);
  approve.set_team("ash");
  approve.set_approved(true);
  BOOST_TEST(season.to_desk(approve).text == "");
  BOOST_TEST(season.open().registrations_size() == 0);
  BOOST_TEST(season.barred("ash", 1, {"anna"}) == lines{""}, boost::test_tools::per_element());
  approve.add_players("ash.nobody");
  BOOST_TEST(season.to_desk(approve).code == NOT_FOUND);
}

BOOST_AUTO_TEST_CASE(a_referee_accepts_and_is_asked_again_when_the_match_is_moved) {
  strict_league season;
  season.appoint(3, "sunday/ref");
  BOOST_TEST(season.answer(3, "sunday/other", true).code == NOT_FOUND);
  season.answer(3, "sunday/ref", true);
  BOOST_TEST(season.of_referee("sunday/ref").appointments(0).state() == ACCEPTED);
  BOOST_TEST(season.of_referee("sunday/other").appointments_size() == 0);
  FixtureUpdate move;
  season_office::about(move);
  move.set_number(3);
  move.set_date("2022-08-21");
  season.to_league(move);
  BOOST_TEST(season.of_referee("sunday/ref").appointments(0).state() == APPOINTED);
  season.answer(3, "sunday/ref", false);
  BOOST_TEST(season.of_referee("sunday/ref").appointments_size() == 0);
  BOOST_TEST(season.open().appointments(0).state() == REFUSED);
}

BOOST_AUTO_TEST_CASE(a_referee_reports_his_own_matches_and_what_he_says_is_the_result) {
  strict_league season;
  season.appoint(1, "sunday/ref");
  season.report("elm", 1, 2, 2);
  auto report = strict_league::cards(1, {{"anna", RED}});
  report.set_account("sunday/other");
  report.mutable_score()->set_home(2);
  report.mutable_score()->set_away(1);
  BOOST_TEST(season.to_desk(report).code == NOT_FOUND);
  report.set_account("sunday/ref");
  report.set_text("The pitch was too short.");
  BOOST_TEST(season.to_desk(report).text == "");
  BOOST_TEST(season.result(1) == "2-1");
  BOOST_TEST(season.state() == "");
  BOOST_TEST(season.open().sheets(0).text() == "The pitch was too short.");
  BOOST_TEST(season.open("ash").sheets(0).text() == "");
  BOOST_TEST(season.open("ash").sheets(0).cards_size() == 1);
  // Against what is recorded he disputes it.
  report.mutable_score()->set_home(3);
  season.to_desk(report);
  BOOST_TEST(season.result(1) == "2-1");
  BOOST_TEST(season.state() == "RESULT_DISPUTED");
}

BOOST_AUTO_TEST_CASE(everybody_sees_who_played_once_there_is_a_result) {
  strict_league season;
  season.line_up("ash", 1, {"anna", "berta"});
  season.line_up("elm", 1, {"carla"});
  BOOST_TEST(season.published.empty());
  season.record(1, 1, 0);
  season.record(2, 1, 0);
  season.line_up("ash", 2, {"anna"});
  lone_context<line_ups> shown;
  for (auto& x : season.published)
    shown.take(x);
  LineUpGet get;
  season_office::about(get);
  auto seen = shown.answer<LineUps>(get);
  BOOST_TEST(seen.line_ups_size() == 3);
  BOOST_TEST(seen.appearances(0).name() == "anna");
  BOOST_TEST(seen.appearances(0).matches() == 2u);
  get.set_number(2);
  BOOST_TEST(shown.answer<LineUps>(get).line_ups_size() == 1);
  season.published.clear();
  ResultWithdraw back;
  season_office::about(back);
  back.set_number(1);
  season.to_league(back);
  for (auto& x : season.published)
    shown.take(x);
  get.set_number(0);
  BOOST_TEST(shown.answer<LineUps>(get).line_ups_size() == 1);
}

BOOST_AUTO_TEST_CASE(a_line_up_names_players_once_and_of_a_club_that_plays) {
  strict_league season;
  BOOST_TEST(season.line_up("oak", 1, {"anna"}).code == FORBIDDEN);
  BOOST_TEST(has(season.line_up("ash", 1, {"anna", "anna"}).text, "is in the line-up twice"));
  BOOST_TEST(has(season.line_up("ash", 1, lines(41, "x")).text, "at most 40 players"));
  auto wrong = strict_league::cards(1, {{"anna", RED}}, "oak");
  BOOST_TEST(has(season.to_desk(wrong).text, "who are not playing in this match"));
}
