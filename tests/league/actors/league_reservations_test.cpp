// Creating a league or a season fails when it exists.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/team_manager/league_reservations.hpp"
#include "actors/league/team_manager/team_manager.hpp"
#include "messages/runtime/error.hpp"
#include "tests/support/actors/lone_context.hpp"
#include "tests/support/actors/season_office.hpp"

using namespace touchline;
using namespace touchline::actors;
using namespace touchline::testing;

namespace {

struct reserving_pyramid : lone_context<team_manager> {
  /// The name of the error, or "reserved".
  std::string reserve(const std::string& attempt, const std::string& league = "en.1",
                      const std::string& team_name = "Ash") {
    LeagueReserve message;
    message.set_league(league);
    message.set_attempt(attempt);
    message.add_names(team_name);
    header head;
    head.time_ms = time_ms;
    auto decided = team_manager::decide(now(), message, head);
    if (!decided)
      return std::string{error_name(decided.error().code)};
    for (auto& event : decided->events)
      team_manager::apply(edit(), event);
    return "reserved";
  }

  void open_season() {
    InfoFixtureListGenerated list;
    list.set_league("en.1");
    list.set_season("2026-27");
    list.set_team("ash");
    list.set_name("Ash");
    take(list);
  }

  int64_t time_ms = 0;
};

} // namespace

BOOST_AUTO_TEST_CASE(only_one_attempt_gets_a_key_until_its_reservation_expires) {
  reserving_pyramid pyramid;
  BOOST_TEST(pyramid.reserve("") == "invalid-argument");
  BOOST_TEST(pyramid.reserve("first") == "reserved");
  BOOST_TEST(pyramid.reserve("second") == "already-exists");
  BOOST_TEST(pyramid.reserve("second", "en.2") == "reserved");
  pyramid.time_ms = reservation_ms - 1;
  BOOST_TEST(pyramid.reserve("first") == "reserved");
  pyramid.time_ms = reservation_ms;
  BOOST_TEST(pyramid.reserve("second") == "already-exists", "it was renewed");
  pyramid.time_ms = 2 * reservation_ms;
  BOOST_TEST(pyramid.reserve("second") == "reserved");
  BOOST_TEST(pyramid.now().reservations_size() == 1, "expired reservations are dropped");
}

BOOST_AUTO_TEST_CASE(a_league_with_a_season_is_taken_until_the_season_is_removed) {
  reserving_pyramid pyramid;
  pyramid.reserve("first");
  pyramid.open_season();
  BOOST_TEST(pyramid.reserve("first") == "reserved", "the creator may retry");
  InfoSeasonChanged removed;
  removed.set_removed_from("en.1");
  removed.set_season("2026-27");
  pyramid.take(removed);
  BOOST_TEST(pyramid.reserve("second") == "reserved");
  pyramid.open_season();
  pyramid.time_ms = reservation_ms;
  BOOST_TEST(pyramid.reserve("second") == "already-exists");
  BOOST_TEST(pyramid.reserve("third") == "already-exists");
  BOOST_TEST(pyramid.reserve("third", "en") == "already-exists", "the key of the whole league");
}

BOOST_AUTO_TEST_CASE(teams_without_a_season_keep_the_key_for_their_own_league) {
  reserving_pyramid pyramid;
  TeamCreate team;
  team.set_league("en.1");
  team.set_name("Ash");
  pyramid.take(team);
  BOOST_TEST(pyramid.reserve("first", "en.1", "Elm") == "already-exists");
  BOOST_TEST(pyramid.reserve("first", "en.1", "Ash") == "reserved");
}

BOOST_AUTO_TEST_CASE(a_pyramid_holds_a_limited_number_of_reservations) {
  reserving_pyramid pyramid;
  for (int i = 1; i <= max_reservations; ++i)
    pyramid.reserve("first", "en." + std::to_string(i));
  BOOST_TEST(pyramid.reserve("first", "en") == "conflict");
  pyramid.time_ms = reservation_ms;
  BOOST_TEST(pyramid.reserve("first", "en") == "reserved");
}

BOOST_AUTO_TEST_CASE(create_only_refuses_a_season_that_exists) {
  FixtureListGenerate list;
  season_office::about(list);
  list.set_league_name("Sunday League");
  for (const auto* key : {"ash", "elm", "oak"}) {
    auto& team = *list.add_teams();
    team.set_team(key);
    team.set_name(key);
  }
  list.set_start("2022-08-06");
  list.set_end("2023-05-28");
  list.set_create_only(true);
  lone_context<fixture_manager> season;
  season.take(list);
  BOOST_TEST(season.refusal_of(list).starts_with("already-exists"));
  list.clear_create_only();
  BOOST_TEST(season.refusal_of(list) == "taken");
}
