// Wishes as leagues have them in their notes to clubs: times, weekdays, rounds, whole sentences.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <set>
#include <string>

#include "league/timetable/draft_text.hpp"
#include "league/timetable/season_draft.hpp"
#include "league/timetable/spoken_dates.hpp"

using namespace std::chrono;
using namespace touchline::timetable;

namespace {

constexpr team_number ashby = 0;
constexpr team_number barton = 1;
constexpr team_number calder = 2;

tl::expected<season_wishes, std::string> read(const std::string& lines) {
  return read_wishes("teams: Ashby, Barton, Calder, Denholme, Eastwick, Farrow, Glossop, Hazel\n"
                     "from: 5 September 2026\n"
                       + lines,
                     2026y / 7 / 1);
}

/// Of wishes that can all be met.
std::vector<drafted_match> list_of(const std::string& lines) {
  const auto wishes = read(lines);
  BOOST_TEST_REQUIRE(wishes.has_value(), (wishes ? "" : wishes.error()));
  const auto draft = draft_season(*wishes, {1, 1'000'000, {}});
  BOOST_TEST_REQUIRE(draft.has_value(), (draft ? "" : draft.error()));
  BOOST_TEST(is_playable(*wishes, *draft), report_text(*wishes, *draft));
  BOOST_TEST(draft->matches.size() == 56U);
  return draft->matches;
}

/// What the first wish means.
std::string meaning_of(const std::string& line) {
  const auto wishes = read(line);
  if (!wishes)
    return wishes.error();
  const auto& one = wishes->wishes.front();
  auto out = std::to_string(static_cast<int>(one.kind)) + ' ' + one.ground + ' '
             + std::to_string(one.must ? 0 : one.weight);
  for (const auto team : one.teams)
    out += ' ' + wishes->teams[team];
  for (const auto& range : one.days)
    out += ' ' + date_text(range.first) + ".." + date_text(range.last);
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_sentence_means_what_its_line_means) {
  for (const auto& [sentence, line] :
       {std::pair{"No matches between 19 December and 2 January.", "closed: 19/12-2/1"},
        std::pair{"Ashby cannot play on 10 October, 14 November", "closed: Ashby on 10/10, 14/11"},
        std::pair{"Ashby are unavailable on the weekend of 10 October",
                  "closed: Ashby on 9-12 October"},
        std::pair{"Calder\u2019s ground is closed until the end of September",
                  "not at home: Calder until 30 September"},
        std::pair{"Ashby away on 12 September if possible", "away: Ashby on 12/9 (weight 10)"},
        std::pair{"Ashby and Barton share Moor Lane", "ground: Moor Lane = Ashby, Barton"},
        std::pair{"Ashby and Barton share a ground", "in turn: Ashby, Barton"},
        std::pair{"Ashby and Barton share the same ground if possible",
                  "in turn: Ashby, Barton (if possible)"},
        std::pair{"Ashby's ground is closed in October\nAshby and Barton share a ground",
                  "not at home: Ashby, Barton in October"},
        std::pair{"Ashby v Barton on Boxing Day", "match: Ashby - Barton on 26 December"},
        std::pair{"closed: Ashby on the last Saturday in October", "closed: Ashby on 31 October"},
        std::pair{"closed: Sundays in November", "closed: 1, 8, 15, 22, 29 November"}}) {
    BOOST_TEST(read(line).has_value(), line);
    BOOST_TEST(meaning_of(sentence) == meaning_of(line));
  }
}

BOOST_AUTO_TEST_CASE(words_that_change_a_wish_are_never_passed_over) {
  for (const auto* line :
       {"Ashby must not be away on 12 September", "No matches in December (except Boxing Day)",
        "match: Ashby v Barton on Saturdays", "derby: Ashby v Barton not in the first 3 rounds",
        "at home: Ashby in round 15", "home day: Ashby on Tuesday", "kick-off: early",
        "Ashby cannot play at home more than once a month",
        "Ashby and Barton share a ground with Calder",
        "Ashby and Barton share Moor Lane from January", "no more than two teams"})
    BOOST_TEST(meaning_of(line).starts_with("line 3: "), line);
  BOOST_TEST(meaning_of("closed: Ashby in September (cricket)").ends_with("start it with #"));
}

BOOST_AUTO_TEST_CASE(kick_offs_follow_the_months_and_the_hosts) {
  for (const auto& x : list_of("kick-off: Calder 14:30\nkick-off: 2pm from November to January")) {
    const auto is_winter = x.day >= sys_days{2026y / 11 / 1};
    BOOST_TEST(time_text(x.kick_off)
               == (x.home == calder ? "14:30"
                   : is_winter      ? "14:00"
                                    : "15:00"));
  }
}

BOOST_AUTO_TEST_CASE(a_club_is_at_home_on_its_own_weekday_and_nobody_else) {
  std::set<std::uint32_t> rounds;
  for (const auto& x : list_of("Ashby at home on Fridays 19:45\nhome day: Barton on Sunday\n"
                               "closed: 10 October\nmatch: Ashby v Calder on 24 October")) {
    const auto is_fixed = x.home == ashby && x.away == calder;
    const auto own = x.home == ashby && !is_fixed ? Friday : x.home == barton ? Sunday : Saturday;
    BOOST_TEST((weekday{x.day} == own), date_text(x.day));
    BOOST_TEST(time_text(x.kick_off) == (own == Friday ? "19:45" : "15:00"));
    BOOST_TEST((x.day < sys_days{2026y / 10 / 9} || x.day > sys_days{2026y / 10 / 11}));
    rounds.insert(x.round);
  }
  BOOST_TEST(rounds.size() == 14U);
}

BOOST_AUTO_TEST_CASE(rounds_are_named_before_their_days_are_known) {
  const auto list = list_of("until: end of April\nderby: Ashby v Barton not on the first or last "
                            "day\nCalder at home on the opening day\nmatch: Ashby v Calder in "
                            "round 14\n");
  for (const auto& x : list) {
    if (x.home + x.away == ashby + barton)
      BOOST_TEST((x.day != list.front().day && x.day != list.back().day));
    BOOST_TEST((x.away != calder || x.round != 1));
    BOOST_TEST((x.home != ashby || x.away != calder || x.day == list.back().day));
  }
}

BOOST_AUTO_TEST_CASE(the_opening_match_may_be_on_the_eve_of_the_first_day) {
  const auto list = list_of("opening match: Barton v Ashby on Friday 4 September 19:45");
  BOOST_TEST(date_text(list[0].day) + ' ' + time_text(list[0].kick_off) == "2026-09-04 19:45");
  BOOST_TEST((list[0].home == barton && list[0].away == ashby));
  BOOST_TEST(date_text(list[1].day) == "2026-09-05");
}

BOOST_AUTO_TEST_CASE(teams_that_want_to_be_at_home_together_are) {
  const auto list = list_of("together: Ashby, Barton");
  for (const auto& x : list)
    if (x.home == ashby && x.away != barton)
      BOOST_TEST(
        std::ranges::any_of(list, [&](auto& y) { return y.day == x.day && y.home == barton; }));
}

BOOST_AUTO_TEST_CASE(a_day_of_each_month_is_closed_all_season) {
  for (const auto& x : list_of("closed: Ashby on the first Saturday of each month"))
    if (x.home == ashby || x.away == ashby)
      BOOST_TEST((year_month_day{x.day}.day() > 7d), date_text(x.day));
}

BOOST_AUTO_TEST_CASE(a_kick_off_holds_on_a_home_day_and_for_a_list_that_is_kept) {
  for (const auto& x : list_of(
         "home day: Ashby on Sunday\nkick-off: Ashby 11:00\nkick-off: 14:00\n"
         "ground: Moor Lane = Calder, Denholme\nlisted: Barton - Calder on 12 September 15:00"))
    BOOST_TEST(time_text(x.kick_off) == (x.home == ashby ? "11:00" : "14:00"));
}

BOOST_AUTO_TEST_CASE(a_closed_saturday_leaves_the_sunday_to_a_fixed_match) {
  const auto list = list_of("home day: Barton on Sunday\nAshby cannot play on 10 October\n"
                            "match: Barton - Ashby on 11 October");
  BOOST_TEST(std::ranges::any_of(list, [](auto& x) {
    return x.home == barton && x.away == ashby && date_text(x.day) == "2026-10-11";
  }));
}

BOOST_AUTO_TEST_CASE(what_cannot_be_had_of_rounds_and_times_is_reported) {
  for (const auto* lines :
       {"home day: Barton on Sunday\nAshby at home in round 6\nAshby cannot play on 10 October",
        "ground: Moor Lane = Ashby, Barton (2 a day)\ntogether: Ashby, Barton\n"
        "kick-off: Ashby 14:00\nkick-off: Barton 15:00"}) {
    const auto wishes = *read(lines);
    BOOST_TEST(!is_playable(wishes, *draft_season(wishes, {1, 100'000, {}})), lines);
  }
}
