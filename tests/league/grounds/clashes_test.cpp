// What counts as a double booking.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "server/seasons/clash_warnings.hpp"
#include "server/seasons/clashes.hpp"

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <random>
#include <set>

using namespace touchline;
using namespace touchline::server;

namespace {

/// Two divisions. The teams a and c play at the Rec, and Division Two is a joined league.
LeagueSeason two_divisions(const std::string& one, const std::string& two,
                           const std::string& more = {}) {
  LeagueSeason out;
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(
    "league { pyramid: 'p' } grounds { ground_id: 'rec' name: 'The Rec' }"
    "divisions { division { league: 'p.1' name: 'One' } home_grounds { key: 'a' value: 'rec' } "
      + one
      + "} divisions { division { league: 'old' name: 'Two' } home_grounds { key: 'c' value: 'rec' "
        "}"
      + two + "} " + more,
    &out));
  return out;
}

std::string match(const std::string& home, const std::string& away, const std::string& more = {}) {
  return "list { fixtures { number: 1 date: '2026-11-01' home: '" + home + "' away: '" + away + "' "
         + more + "} }";
}

std::string texts(const std::vector<Clash>& clashes) {
  std::string out;
  for (const auto& x : clashes)
    out += x.text();
  return out;
}

std::string found(const std::string& one, const std::string& two, const std::string& more = {}) {
  return texts(find_clashes(two_divisions(one, two, more)));
}

struct random_match {
  int division, date, start, ground, pitch, referee, home, away;
};

constexpr int whole_date = -1;
constexpr int pitches_of[] = {1, 2, 3};

bool is_on_at(const random_match& x, int minute) {
  return x.start == whole_date || (x.start <= minute && minute < x.start + 120);
}

/// Looks at every half hour of the match's date.
bool is_double_booked(const std::vector<random_match>& all, const random_match& x) {
  for (int minute = 0; minute < 24 * 60; minute += 30) {
    int on_ground = 0;
    for (const auto& y : all) {
      if (y.date != x.date)
        continue;
      const auto overlaps = is_on_at(x, minute) && is_on_at(y, minute);
      on_ground += overlaps && y.ground == x.ground ? 1 : 0;
      if (&x == &y)
        continue;
      if (x.division == y.division && std::set{x.home, x.away, y.home, y.away}.size() < 4)
        return true;
      if (overlaps
          && ((x.referee != 0 && x.referee == y.referee)
              || (x.ground == y.ground && x.pitch != 0 && x.pitch == y.pitch)))
        return true;
    }
    if (on_ground > pitches_of[x.ground])
      return true;
  }
  return false;
}

LeagueSeason season_with(const std::vector<random_match>& all) {
  LeagueSeason out;
  for (int i = 0; i < 3; ++i) {
    out.add_divisions()->mutable_division()->set_league("league-" + std::to_string(i));
    auto& ground = *out.add_grounds();
    ground.set_ground_id(std::to_string(i));
    for (int pitch = 1; pitch <= pitches_of[i]; ++pitch)
      ground.add_pitches(std::to_string(pitch));
  }
  uint32_t number = 0;
  for (const auto& x : all) {
    auto& entry = *out.mutable_divisions(x.division);
    auto& added = *entry.mutable_list()->add_fixtures();
    added.set_number(++number);
    added.set_date("2026-11-0" + std::to_string(x.date + 1));
    if (x.start != whole_date)
      added.set_time(std::to_string(x.start / 60).append(x.start % 60 == 0 ? ":00" : ":30"));
    added.set_ground_id(std::to_string(x.ground));
    added.set_pitch(x.pitch == 0 ? "" : std::to_string(x.pitch));
    added.set_home(std::to_string(x.home));
    added.set_away(std::to_string(x.away));
    auto& referee = *entry.add_referees();
    referee.set_number(number);
    referee.set_account(x.referee == 0 ? "" : std::to_string(x.referee));
  }
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(two_divisions_cannot_use_one_pitch_at_one_time) {
  const auto first = match("a", "b", "time: '10:30'");
  BOOST_TEST(
    found(first, match("c", "d", "time: '12:29'"))
    == "The Rec is double-booked on 2026-11-01: a v b (One, 10:30) and c v d (Two, 12:29).");
  BOOST_TEST(found(first, match("c", "d", "time: '12:30'")) == "");
  BOOST_TEST(found(first, match("c", "d", "time: '11:30'"), "calendar { match_minutes: 60 }")
             == "");
  BOOST_TEST(found(first, match("c", "d")) != "");
  BOOST_TEST(found(first, match("d", "c", "ground: 'the rec'")) != "");
  BOOST_TEST(found(first, match("c", "d", "ground: 'Elsewhere'")) == "");
}

BOOST_AUTO_TEST_CASE(matches_that_are_over_or_not_played_do_not_clash) {
  for (const auto* state : {"state: VOID", "state: ABANDONED", "score { award: TO_HOME }"})
    BOOST_TEST(found(match("a", "b"), match("c", "d", state)) == "", state);
  BOOST_TEST(found(match("a", "b"), match("c", "d", "score {}")) != "");
  BOOST_TEST(found(match("a", "b", "score {}"), match("c", "d", "score {}")) == "");
}

BOOST_AUTO_TEST_CASE(a_joined_divisions_team_with_the_same_key_is_another_team) {
  BOOST_TEST(found(match("x", "y"), match("x", "y")) == "");
}

BOOST_AUTO_TEST_CASE(closed_dates_of_the_calendar_a_ground_and_a_club_are_reported) {
  BOOST_TEST(found(match("a", "b"), {}, "calendar { closed { start: '2026-11-01' } }")
             == "The calendar allows no matches on 2026-11-01: a v b (One).");
  BOOST_TEST(found(match("a", "b"), "closed { team: 'c' days { from: '2026-11-01' } }")
             == "The Rec is closed on 2026-11-01: a v b (One).");
  BOOST_TEST(found(match("x", "y") + "closed { team: 'x' days { from: '2026-11-01' } }", {})
             == "The ground of x is closed on 2026-11-01: x v y (One).");
  auto season = two_divisions(match("a", "b"), {});
  auto& closed = *season.mutable_grounds(0)->add_closed();
  closed.set_start("2026-10-01");
  closed.set_end("2026-10-31");
  BOOST_TEST(texts(find_clashes(season)) == "");
  closed.set_end("2026-11-01");
  BOOST_TEST(texts(find_clashes(season)) == "The Rec is closed on 2026-11-01: a v b (One).");
}

BOOST_AUTO_TEST_CASE(a_long_list_of_warnings_says_how_many_are_missing) {
  LeagueSeason season;
  for (size_t i = 0; i < max_clash_warnings + 3; ++i)
    season.add_clashes()->add_matches();
  const auto warnings = clashes_after(season, {.pyramid = {}, .season = {}, .is_about_all = true});
  BOOST_TEST(warnings.size() == max_clash_warnings + 1);
  BOOST_TEST(warnings.back().text().starts_with("Not shown: 3 more."));
}

BOOST_AUTO_TEST_CASE(in_random_leagues_exactly_the_double_booked_matches_are_reported) {
  int double_booked = 0;
  int matches = 0;
  for (unsigned seed = 0; seed < 1'000; ++seed) {
    std::mt19937 random{seed};
    const auto below = [&random](int n) { return static_cast<int>(random() % unsigned(n)); };
    std::vector<random_match> all(static_cast<size_t>(2 + below(14)));
    for (auto& x : all) {
      const auto ground = below(3);
      const auto home = below(30);
      x = {below(3),
           below(2),
           below(8) == 0 ? whole_date : 540 + 30 * below(16),
           ground,
           below(pitches_of[ground] + 1),
           below(6),
           home,
           (home + 1 + below(29)) % 30};
    }
    std::set<uint32_t> reported;
    for (const auto& clash : find_clashes(season_with(all)))
      for (const auto& x : clash.matches())
        reported.insert(x.number());
    for (uint32_t i = 0; i < all.size(); ++i, ++matches) {
      const auto expected = is_double_booked(all, all[i]);
      double_booked += expected ? 1 : 0;
      BOOST_TEST_REQUIRE(reported.contains(i + 1) == expected, "seed " << seed << ", match " << i);
    }
  }
  BOOST_TEST(double_booked > matches / 5);
  BOOST_TEST(double_booked < matches * 4 / 5);
}
