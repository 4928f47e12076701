// Which matches count: told by who plays whom, not by the name of a round alone.
#define BOOST_TEST_DYN_LINK
#include "league/files/seasons/season_parts.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

using namespace touchline::league;

namespace {

struct list {
  std::vector<named_match> matches;
  int day = 0;

  list& add(const std::string& round, const std::string& home, const std::string& away,
            int goals = 1) {
    named_match x;
    x.home = home;
    x.away = away;
    x.match.round = round;
    x.match.date = {2026, 1 + day / 28, 1 + day % 28};
    x.match.full_time = score{goals, 0};
    matches.push_back(x);
    return *this;
  }

  list& next_day() {
    ++day;
    return *this;
  }

  // Everybody against everybody, so many times.
  list& rounds(const std::string& round, const std::vector<std::string>& teams, int meetings) {
    for (int i = 0; i < meetings; ++i)
      for (std::size_t a = 0; a < teams.size(); ++a)
        for (std::size_t b = a + 1; b < teams.size(); ++b)
          next_day().add(round, teams[i % 2 == 0 ? a : b], teams[i % 2 == 0 ? b : a]);
    return *this;
  }

  season_parts parts(const std::string& name = "League") const {
    interpretation how;
    competition_source source{matches};
    source.heading.league = name;
    return find_parts(source, how).value();
  }
};

const std::vector<std::string> four{"Ash", "Bay", "Cob", "Dun"};
const std::vector<std::string> six{"Ash", "Bay", "Cob", "Dun", "Elm", "Fig"};

} // namespace

BOOST_AUTO_TEST_CASE(a_round_in_which_everybody_plays_what_is_left_is_no_play_off) {
  list season;
  season.add("Round 1", "Ash", "Bay").next_day().add("Final day", "Bay", "Ash");
  BOOST_TEST(season.parts().leagues.at(0).matches.size() == 2U);
  list split;
  split.add("Matchday 1", "Ash", "Bay").add("Matchday 1", "Cob", "Dun").next_day();
  split.add("Championship, Matchday 2", "Bay", "Ash").add("Relegation, Matchday 2", "Dun", "Cob");
  BOOST_TEST(split.parts().leagues.at(0).matches.size() == 4U);
  list early;
  early.add("Play-off place 1", "Ash", "Bay").next_day().add("Matchday 2", "Bay", "Ash");
  BOOST_TEST(early.parts().leagues.at(0).matches.size() == 2U);
}

BOOST_AUTO_TEST_CASE(play_offs_after_a_full_season_do_not_count) {
  list season;
  season.rounds("Matchday", four, 2).next_day().add("Finals, Final", "Ash", "Bay");
  const auto parts = season.parts();
  BOOST_TEST(parts.leagues.at(0).matches.size() == 12U);
  BOOST_TEST(parts.play_offs.size() == 1U);
  BOOST_TEST(parts.notes.at(0) == "1 match does not count towards the table: 'Finals'.");
}

BOOST_AUTO_TEST_CASE(the_matches_after_a_split_count) {
  list scottish;
  scottish.rounds("Matchday", six, 3);
  scottish.rounds("Championship, Matchday", {"Ash", "Bay", "Cob"}, 1);
  scottish.rounds("Relegation, Matchday", {"Dun", "Elm", "Fig"}, 1);
  BOOST_TEST(scottish.parts().leagues.at(0).matches.size() == 51U);
  list austrian;
  austrian.rounds("Matchday", six, 2);
  austrian.rounds("Championship, Matchday", {"Ash", "Bay", "Cob"}, 2);
  austrian.rounds("Relegation, Matchday", {"Dun", "Elm", "Fig"}, 2);
  BOOST_TEST(austrian.parts().leagues.at(0).matches.size() == 42U);
  BOOST_TEST(austrian.parts().split.at(29) == 0U);
  BOOST_TEST(austrian.parts().split.at(30) != austrian.parts().split.at(41));
  list czech;
  czech.rounds("Matchday", {"Ash", "Bay", "Cob", "Dun", "Elm", "Fig", "Gum", "Haw"}, 2);
  czech.rounds("Championship, Matchday", four, 1);
  czech.rounds("Europe, Round", {"Elm", "Fig"}, 2).rounds("Europe, Round", {"Gum", "Haw"}, 2);
  BOOST_TEST(czech.parts().play_offs.size() == 4U);
  list for_another_prize;
  for_another_prize.rounds("Matchday", six, 1).rounds("Play-offs", {"Cob", "Dun", "Elm", "Fig"}, 1);
  BOOST_TEST(for_another_prize.parts().play_offs.size() == 6U);
}

BOOST_AUTO_TEST_CASE(groups_and_half_seasons_have_tables_of_their_own) {
  list groups;
  groups.rounds("Group A", {"Ash", "Bay", "Cob"}, 1).rounds("Group B", {"Dun", "Elm", "Fig"}, 1);
  const auto parts = groups.parts("World Cup");
  BOOST_TEST_REQUIRE(parts.leagues.size() == 2U);
  BOOST_TEST(parts.leagues[1].name == "Group B");
  groups.next_day().add("Final", "Ash", "Dun");
  BOOST_TEST(groups.parts("World Cup").cup.has_value());
  list halves;
  halves.rounds("Apertura, Matchday", four, 1)
    .next_day()
    .add("Apertura Playoffs, Final", "Ash", "Bay");
  halves.rounds("Clausura, Matchday", four, 1);
  BOOST_TEST(halves.parts().leagues.size() == 2U);
}

BOOST_AUTO_TEST_CASE(a_cup_is_no_league) {
  list cup;
  cup.add("Round 1", "Ash", "Bay").add("Round 1", "Dun", "Cob").next_day();
  cup.add("Round 2", "Ash", "Dun");
  BOOST_TEST(cup.parts("Hill Vase").leagues.empty());
  // The second weekend of a league may look the same.
  BOOST_TEST(cup.parts("Hill League").leagues.size() == 1U);
}
