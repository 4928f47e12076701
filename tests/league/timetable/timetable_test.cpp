// Timetables of round robins: the cost that a search keeps up to date, the search, and the RobinX
// format.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "league/timetable/annealing.hpp"
#include "league/timetable/board.hpp"
#include "league/timetable/first_timetable.hpp"
#include "league/timetable/neighbourhoods.hpp"
#include "league/timetable/robinx.hpp"
#include "league/timetable/score.hpp"

using namespace touchline::timetable;

namespace {

/// A rule of each kind, hard and soft, tight enough that random timetables break them.
problem every_rule(std::uint32_t teams, std::uint32_t slots, std::uint32_t meetings) {
  problem made;
  made.teams = teams;
  made.slots = slots;
  made.meetings = meetings;
  std::vector<team_number> everybody;
  for (std::uint32_t team = 0; team < teams; ++team)
    everybody.push_back(static_cast<team_number>(team));
  const auto add = [&](rule one) {
    one.weight = static_cast<std::uint32_t>(made.rules.size()) + 2;
    made.rules.push_back(one);
    one.hard = false;
    made.rules.push_back(one);
  };
  for (const auto where : {venue::home, venue::away, venue::either}) {
    rule one;
    one.where = where;
    one.teams = {0, 3};
    one.slots = {0, 2, 3, 5};
    one.least = 1;
    one.most = 1;
    add(one);
    one.opponents = {1, 2, 4};
    add(one);
    one.kind = rule_kind::matches_in_a_row;
    one.slots = {};
    one.window = 3;
    one.least = 0;
    add(one);
    one.opponents = {};
    one.most = 2;
    add(one);
    one.kind = rule_kind::breaks_of_team;
    one.most = 1;
    add(one);
  }
  rule one;
  one.kind = rule_kind::matches_together;
  one.pairings = {{0, 1}, {2, 3}, {1, 4}, {3, 0}};
  one.slots = {1, 4};
  one.least = 1;
  one.most = 2;
  add(one);
  one.kind = rule_kind::breaks_together;
  one.teams = everybody;
  one.slots = {};
  one.most = 3;
  add(one);
  one.kind = rule_kind::apart;
  one.least = 4;
  add(one);
  one.kind = rule_kind::even_home_matches;
  one.most = 1;
  one.slots = {};
  add(one);
  return made;
}

/// Random moves, each followed by a comparison with the cost that is computed from nothing.
template <class Set>
void check_moves(const problem& given) {
  const rule_tables<Set> tables{given};
  board<Set> now{tables, first_timetable(given, 7)};
  dice random{11};
  move change;
  auto made = 0;
  for (auto step = 0; step < 12'000; ++step) {
    const auto which = static_cast<neighbourhood>(step % (given.halves ? 6 : 5));
    if (!draw_move(which, now, random, change))
      continue;
    const auto before = now.total();
    const auto limit = static_cast<std::int64_t>(random.below(900U)) - 200;
    if (!now.try_move(change, 3, limit))
      BOOST_REQUIRE(now.total() == before);
    else
      ++made;
    if (step % 10 == 0) {
      const auto matches = now.matches();
      BOOST_REQUIRE(now.total() == cost_of(given, broken_rules(given, matches)));
      BOOST_REQUIRE_EQUAL(matches.size(), given.teams * (given.teams - 1) / 2 * given.meetings);
    }
  }
  BOOST_TEST(made > 100);
}

/// How often each team meets each other one at home.
std::map<std::pair<int, int>, int> meetings_of(const placed_matches& matches) {
  std::map<std::pair<int, int>, int> found;
  for (const auto& one : matches)
    ++found[{one.home, one.away}];
  return found;
}

const std::string small_instance = R"(<Instance>
  <MetaData><InstanceName>Small</InstanceName></MetaData>
  <Structure><Format><numberRoundRobin>2</numberRoundRobin><gameMode>P</gameMode></Format></Structure>
  <Resources>
    <Teams>
      <team id="0" name="A" teamGroups="0"/><team id="1" name="B" teamGroups="0"/>
      <team id="2" name="C" teamGroups="0"/><team id="3" name="D"/>
    </Teams>
    <Slots>
      <slot id="0"/><slot id="1"/><slot id="2"/><slot id="3"/><slot id="4"/><slot id="5"/>
    </Slots>
  </Resources>
  <Constraints>
    <CapacityConstraints>
      <CA1 max="0" mode="H" penalty="1" slots="0;1" teams="2" type="HARD"/>
      <CA4 max="1" mode1="H" mode2="EVERY" penalty="3" slots="" teamGroups1="0" teams2="0;1;2;3" type="SOFT"/>
    </CapacityConstraints>
    <GameConstraints><GA1 min="1" max="1" meetings="3,0;" penalty="1" slots="5" type="HARD"/></GameConstraints>
  </Constraints>
</Instance>)";

} // namespace

BOOST_AUTO_TEST_SUITE(timetable_test)

BOOST_AUTO_TEST_CASE(the_cost_after_any_move_is_that_of_the_timetable) {
  check_moves<short_slot_set>(every_rule(8, 14, 2));
  check_moves<long_slot_set>(every_rule(8, 14, 2));
}

BOOST_AUTO_TEST_CASE(the_cost_is_right_with_rests_and_an_odd_number_of_teams) {
  check_moves<short_slot_set>(every_rule(8, 18, 2));
  check_moves<short_slot_set>(every_rule(7, 14, 2));
  check_moves<short_slot_set>(every_rule(6, 24, 4));
}

BOOST_AUTO_TEST_CASE(a_search_keeps_hard_rules_and_every_meeting) {
  auto given = every_rule(6, 10, 2);
  std::erase_if(given.rules, [](const rule& one) { return one.hard; });
  rule closed;
  closed.teams = {1, 2};
  closed.where = venue::home;
  closed.slots = {0, 4, 5};
  given.rules.push_back(closed);
  given.halves = true;
  const auto found = anneal(given, first_timetable(given, 1), {1, 200'000, false, {}});
  BOOST_TEST(found.value.hard == 0);
  BOOST_TEST((found.value == cost_of(given, broken_rules(given, found.matches))));
  BOOST_TEST(meetings_of(found.matches).size() == 30U);
  std::map<std::pair<int, int>, int> first_half;
  for (const auto& one : found.matches)
    if (one.slot < 5)
      ++first_half[std::minmax<int>(one.home, one.away)];
  BOOST_TEST(first_half.size() == 15U);
}

BOOST_AUTO_TEST_CASE(a_search_finds_rounds_that_the_circle_method_never_has) {
  // With 12 or 20 teams, any two of its rounds join all teams in one ring, and moves that keep all
  // meetings leave it so. Here four teams play among themselves for two rounds.
  for (const auto teams : {12U, 20U}) {
    problem given{teams, 2 * (teams - 1), 2, true, {}};
    rule among_four;
    among_four.kind = rule_kind::matches_together;
    among_four.pairings = {{0, 1}, {2, 3}, {3, 0}, {1, 2}};
    among_four.slots = {0, 1};
    among_four.least = 4;
    among_four.most = 4;
    given.rules.push_back(among_four);
    const auto found = anneal(given, first_timetable(given, 1), {1, 4'000'000, false, {}});
    BOOST_TEST(broken_rules(given, found.matches).empty());
    BOOST_TEST(meetings_of(found.matches).size() == teams * (teams - 1));
  }
}

BOOST_AUTO_TEST_CASE(a_relaxed_search_ends_with_a_whole_timetable_however_short_it_is) {
  auto given = every_rule(12, 22, 2);
  given.halves = true;
  for (auto& one : given.rules)
    one.weight = 5;
  for (const auto steps : {0U, 10U, 5'000U, 300'000U}) {
    const auto found = anneal(given, first_timetable(given, 1), {1, steps, false, {}});
    BOOST_TEST((found.value == cost_of(given, broken_rules(given, found.matches))));
    BOOST_TEST(meetings_of(found.matches).size() == 132U);
    BOOST_TEST(found.steps <= steps);
    BOOST_TEST(
      (found.matches == anneal(given, first_timetable(given, 1), {1, steps, false, {}}).matches));
  }
}

BOOST_AUTO_TEST_CASE(teams_that_meet_one_to_four_times_do_so_at_both_grounds) {
  for (std::uint32_t meetings = 1; meetings <= 4; ++meetings) {
    problem given;
    given.teams = 6;
    given.meetings = meetings;
    given.slots = 5 * meetings;
    const auto found = anneal(given, first_timetable(given, 1), {3, 100'000, false, {}});
    BOOST_TEST(found.value.hard == 0);
    const auto met = meetings_of(found.matches);
    for (int one = 0; one < 6; ++one)
      for (int other = 0; other < one; ++other) {
        const auto count = [&](int home, int away) {
          const auto at = met.find({home, away});
          return at == met.end() ? 0 : at->second;
        };
        BOOST_TEST(count(one, other) + count(other, one) == static_cast<int>(meetings));
        BOOST_TEST(std::abs(count(one, other) - count(other, one)) <= 1);
      }
  }
}

BOOST_AUTO_TEST_CASE(the_same_seed_gives_the_same_timetable) {
  const auto given = every_rule(8, 14, 2);
  const auto search = [&](std::uint64_t seed) {
    return anneal(given, first_timetable(given, seed), {seed, 60'000, false, {}}).matches;
  };
  BOOST_TEST((search(4) == search(4)));
  BOOST_TEST((search(4) != search(5)));
}

BOOST_AUTO_TEST_CASE(a_search_that_is_stopped_gives_the_best_so_far) {
  const auto given = every_rule(8, 14, 2);
  auto calls = 0;
  search_options how{1, 1'000'000, false, {}};
  how.report = [&](const search_progress& so_far) {
    BOOST_TEST(so_far.steps <= so_far.all_steps);
    return ++calls < 5;
  };
  const auto found = anneal(given, first_timetable(given, 1), how);
  BOOST_TEST(found.stopped);
  BOOST_TEST(found.steps < 100'000U);
  BOOST_TEST((found.value == cost_of(given, broken_rules(given, found.matches))));
}

BOOST_AUTO_TEST_CASE(an_instance_in_the_robinx_format_is_solved_and_written) {
  BOOST_TEST(looks_like_robinx(small_instance));
  const auto read = read_robinx(small_instance);
  BOOST_REQUIRE_MESSAGE(read, read.error());
  BOOST_TEST(read->rules.halves);
  BOOST_TEST(read->rules.rules.size() == 8U);
  const auto found = anneal(read->rules, first_timetable(read->rules, 1), {1, 50'000, false, {}});
  BOOST_TEST(found.value.hard == 0);
  const auto text = write_robinx_solution(*read, found.matches, found.value);
  BOOST_TEST(text.find("<ScheduledMatch home=\"3\" away=\"0\" slot=\"5\"") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(what_an_instance_has_wrong_is_named) {
  const auto error_with = [](const std::string& from, const std::string& to) {
    auto text = small_instance;
    text.replace(text.find(from), from.size(), to);
    const auto read = read_robinx(text);
    return read ? std::string{"none"} : read.error();
  };
  BOOST_TEST(error_with("teams=\"2\"", "teams=\"9\"")
             == "teams of CA1 has 9, but the highest id is 3");
  BOOST_TEST(error_with("GA1", "GA7").find("GA7 is not supported") != std::string::npos);
  BOOST_TEST(error_with("<slot id=\"5\"/>", "").find("need 6 slots") != std::string::npos);
  BOOST_TEST(error_with("</Teams>", "").find("line 12 is not valid XML") != std::string::npos);
  BOOST_TEST(error_with("3,0;", "3,3").find("not a pair of different teams") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
