// One division's list from a text of wishes: new, and mended.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "league/timetable/draft_text.hpp"
#include "server/seasons/schedules/wished_list.hpp"
#include "tests/league/scheduling/made_up_leagues.hpp"

using namespace touchline;
using namespace touchline::testing::leagues;

namespace {

const std::string sundays = "days: Sunday 10:30\nfrom: 6 September 2026\nuntil: 25 April 2027\n";

server::drafted_list draft_of(const std::string& text, const server::wished_season& about,
                              const std::string& today, uint64_t seed = 1) {
  auto made = server::draft_list(text, about, day_of(today), {seed, 1'000'000, {}});
  BOOST_TEST_REQUIRE(made.has_value(), (made ? "" : made.error()));
  BOOST_TEST(timetable::is_playable(made->wishes, made->draft));
  return *made;
}

} // namespace

BOOST_AUTO_TEST_CASE(ten_teams_with_a_shared_ground_get_full_rounds_in_two_halves) {
  for (uint64_t seed = 0; seed < 5; ++seed) {
    const auto made = draft_of(sundays
                                 + "teams: 10\nwinter break: 20 December to 10 January\n"
                                   "ground: Park = Team 2, Team 3",
                               {}, "2026-07-01", seed);
    BOOST_TEST(timetable::report_text(made.wishes, made.draft)
               == "All scheduling rules are met.\n");
    std::map<std::pair<std::string, std::string>, int> rounds;
    std::set<std::set<std::string>> first_half;
    for (const auto& x : made.list.fixtures()) {
      ++rounds[{x.round(), x.date()}];
      if (x.number() <= 45)
        first_half.insert(std::set{x.home(), x.away()});
    }
    BOOST_TEST(rounds.size() == 18U);
    BOOST_TEST(std::ranges::all_of(rounds, [](auto& x) { return x.second == 5; }));
    BOOST_TEST(first_half.size() == 45U);
  }
}

BOOST_AUTO_TEST_CASE(mending_changes_only_the_matches_that_it_reports) {
  for (const auto meetings : {2U, 4U}) {
    auto season = league_of({meetings == 2 ? 8U : 4U});
    accept_draft(season, meetings);
    server::wished_season about;
    about.now = season.divisions(0).list();
    about.closed = {{day_of("2026-12-20"), day_of("2027-01-10")}};
    for (const auto& x : about.now->teams()) {
      about.teams.push_back(x.name());
      about.keys[x.name()] = x.team();
    }
    std::string lost;
    for (auto& x : *about.now->mutable_fixtures())
      if (x.round() == "Round 3") {
        lost = x.date();
        x.set_postponed_from(lost);
        x.clear_date();
        x.set_state(POSTPONED);
      }
    about.now->mutable_fixtures()->rbegin()->clear_time();
    const auto made = draft_of(sundays, about, days_after(lost, -2));
    BOOST_TEST_REQUIRE(made.list.fixtures_size() == about.now->fixtures_size());
    int moved = 0;
    for (int at = 0; at < made.list.fixtures_size(); ++at) {
      const auto& before = about.now->fixtures(at);
      const auto& after = made.list.fixtures(at);
      if (before.state() != POSTPONED) {
        BOOST_TEST(after.DebugString() == before.DebugString());
        continue;
      }
      ++moved;
      BOOST_TEST(after.round() == "Round 3");
      BOOST_TEST(after.date() > lost);
      BOOST_TEST(!covers(season.calendar().closed(), after.date()));
    }
    BOOST_TEST(timetable::report_text(made.wishes, made.draft)
                 .starts_with(std::to_string(moved) + " matches move:"));
  }
}
