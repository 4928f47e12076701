// Whole cups of every size, played with random results.
#include <boost/test/unit_test.hpp>

#include "league/cups/draw.hpp"
#include "league/cups/playing.hpp"
#include "league/cups/separation.hpp"
#include "league/cups/tournament.hpp"
#include "league/simulation/counter_draw.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <numeric>
#include <set>
#include <span>
#include <string>
#include <vector>

using namespace touchline::cups;

namespace {

std::vector<team> teams_from(size_t first, size_t count) {
  std::vector<team> teams(count);
  std::iota(teams.begin(), teams.end(), static_cast<team>(first));
  return teams;
}

cup_format knock_out(size_t teams, draw_method draw = draw_method::each_round) {
  return {draw, {{.entrants = teams_from(0, teams)}}};
}

cup_format with_groups(size_t teams, group_rules groups, draw_method draw) {
  return {draw, {{.groups = groups, .entrants = teams_from(0, teams)}}};
}

cup_state cup_of(cup_format format) {
  auto planned = plan_rounds(std::move(format));
  BOOST_REQUIRE_MESSAGE(planned, planned.error());
  cup_state cup{std::move(*planned)};
  cup.table_rules.tie_breaks = {touchline::league::tie_break::goal_difference};
  return cup;
}

/// Every team belongs to a club of `size` teams, except that the last club may be smaller.
cup_format of_clubs(size_t teams, size_t size, draw_method draw) {
  auto format = knock_out(teams, draw);
  for (size_t first = 0; first < teams; first += size)
    format.keep_apart.push_back(teams_from(first, std::min(size, teams - first)));
  return format;
}

bracket with_first_draw(cup_state& cup, uint64_t seed) {
  cup.draws = {random_draw(cup.format, 0, resolve_bracket(cup).rounds[0].slots, seed)};
  return resolve_bracket(cup);
}

bracket played_at_random(cup_state& cup, uint64_t seed) {
  const touchline::league::counter_draw dice{seed};
  uint64_t throws = 0;
  const auto goals = [&] { return static_cast<int>(dice.below(3, throws++)); };
  return play_to_the_end(cup,
                         {[&](const cup_match&) {
                            return match_result{goals(), goals()};
                          },
                          [&](const cup_match&) { return goals() == 0; }},
                         seed);
}

/// The better seed always wins.
bracket played_by_seed(cup_state& cup, uint64_t seed = 0) {
  const auto play = [](const cup_match& x) {
    return x.home < x.away ? match_result{1, 0} : match_result{0, 1};
  };
  return play_to_the_end(cup, {play, {}}, seed);
}

/// What is wrong with a finished knock-out cup. Empty if nothing is.
std::string fault_in(const cup_state& cup, const bracket& end, size_t teams) {
  std::vector<int> defeats(teams);
  std::vector<int> byes(teams);
  for (size_t number = 0; number < main_rounds(cup.format); ++number) {
    const auto& round = end.rounds[number];
    std::vector<int> appearances(teams);
    const auto who
      = [&round](size_t position) { return static_cast<size_t>(round.slots[position].who); };
    for (const auto position : round.byes) {
      ++appearances.at(who(position));
      if (++byes[who(position)] > 1)
        return "a team has two byes";
    }
    for (const auto& tie : round.ties) {
      ++appearances.at(who(tie.home));
      ++appearances.at(who(tie.away));
      if (defeats[who(tie.home)] + defeats[who(tie.away)] > 0)
        return "a beaten team plays on";
      ++defeats.at(static_cast<size_t>(tie.loser));
    }
    if (std::ranges::max(appearances) > 1)
      return "a team is in a round twice";
  }
  if (!end.is_complete || end.winner == no_team || defeats[static_cast<size_t>(end.winner)] > 0
      || std::ranges::count(defeats, 0) != 1)
    return "there is not exactly one unbeaten winner";
  return {};
}

std::vector<std::vector<draw_entry>> draws_of(const cup_state& cup) {
  std::vector<std::vector<draw_entry>> all;
  for (const auto& draw : cup.draws)
    if (draw)
      all.push_back(draw->entries);
  return all;
}

/// The first knock-out round in which two teams of one group meet, counted back from the final.
size_t earliest_rematch(const bracket& end) {
  std::map<team, size_t> group_of;
  for (const auto& group : end.rounds[0].groups)
    for (const auto& x : group.table)
      group_of[x.row.team] = x.row.group;
  for (size_t number = 1; number < end.rounds.size(); ++number)
    for (const auto& tie : end.rounds[number].ties)
      if (group_of[tie.winner] == group_of[tie.loser])
        return end.rounds.size() - 1 - number;
  return 0;
}

} // namespace

BOOST_AUTO_TEST_CASE(every_size_has_one_winner_no_team_twice_in_a_round_and_one_bye_at_most) {
  for (size_t teams = 2; teams <= max_cup_teams; ++teams)
    for (const auto draw : {draw_method::each_round, draw_method::drawn_bracket,
                            draw_method::seeded_bracket, draw_method::reseeded}) {
      auto format = knock_out(teams, draw);
      format.rounds[0].rules.format = static_cast<tie_format>(teams % 3);
      auto cup = cup_of(format);
      BOOST_TEST(cup.format.rounds.size() == static_cast<size_t>(std::bit_width(teams - 1)));
      BOOST_TEST(fault_in(cup, played_at_random(cup, teams), teams) == "", teams << " teams");
    }
}

BOOST_AUTO_TEST_CASE(every_size_has_the_same_draws_from_the_same_seed) {
  for (size_t teams = 2; teams <= max_cup_teams; ++teams) {
    auto first = cup_of(knock_out(teams));
    auto again = first;
    auto other = first;
    played_by_seed(first, 7);
    played_by_seed(again, 7);
    played_by_seed(other, 8);
    BOOST_CHECK(draws_of(first) == draws_of(again));
    BOOST_CHECK(teams < 8 || draws_of(first) != draws_of(other));
  }
}

BOOST_AUTO_TEST_CASE(a_recorded_seed_gives_this_draw_on_every_machine) {
  auto cup = cup_of(knock_out(6));
  const auto draw = random_draw(cup.format, 0, resolve_bracket(cup).rounds[0].slots, 2026);
  std::string text;
  for (const auto& entry : draw.entries) {
    for (const auto position : entry)
      text += std::to_string(position);
    text += ' ';
  }
  BOOST_TEST(text == "1 54 3 02 ");
}

BOOST_AUTO_TEST_CASE(every_size_can_have_teams_that_enter_later) {
  for (size_t teams = 3; teams <= max_cup_teams; ++teams)
    for (const auto late : {size_t{1}, teams / 3, teams - 2}) {
      auto format = knock_out(teams - late, static_cast<draw_method>(teams % 4));
      format.rounds.push_back({.entrants = teams_from(teams - late, late)});
      auto cup = cup_of(format);
      const auto end = played_at_random(cup, teams);
      BOOST_TEST(fault_in(cup, end, teams) == "", teams << " teams, " << late << " late");
      BOOST_TEST(end.rounds[0].slots.size() == teams - late);
    }
}

BOOST_AUTO_TEST_CASE(every_size_can_have_a_third_place_match_and_a_plate) {
  for (size_t teams = 9; teams <= max_cup_teams; ++teams) {
    auto format = knock_out(teams);
    format.has_preliminary_round = format.has_third_place = format.has_plate = true;
    auto cup = cup_of(format);
    const auto end = played_at_random(cup, teams);
    const auto main = main_rounds(cup.format);
    BOOST_TEST(end.is_complete);
    BOOST_TEST(std::ranges::count(end.rounds[main - 2].ties, end.third, &cup_tie::loser) == 1);
    const auto lost_in = [&](size_t round) {
      return std::ranges::count(end.rounds[round].ties, end.plate_winner, &cup_tie::loser);
    };
    BOOST_TEST(lost_in(0) + (std::has_single_bit(teams) ? 0 : lost_in(1)) == 1, teams);
  }
}

BOOST_AUTO_TEST_CASE(the_best_seeds_get_the_byes_and_meet_last) {
  for (size_t teams = 2; teams <= max_cup_teams; ++teams) {
    auto cup = cup_of(knock_out(teams, draw_method::seeded_bracket));
    const auto end = played_by_seed(cup);
    for (const auto position : end.rounds[0].byes)
      BOOST_TEST(position < std::bit_ceil(teams) - teams);
    for (const auto& round : end.rounds)
      for (const auto& x : round.slots)
        BOOST_TEST_REQUIRE(static_cast<size_t>(x.who) < round.slots.size(), teams);
  }
}

BOOST_AUTO_TEST_CASE(a_random_draw_favours_no_team) {
  auto cup = cup_of(knock_out(5));
  const auto slots = resolve_bracket(cup).rounds[0].slots;
  std::map<draw_entry, int> ties;
  for (uint64_t seed = 0; seed < 4'000; ++seed)
    for (const auto& entry : random_draw(cup.format, 0, slots, seed).entries)
      if (entry.size() == 2)
        ++ties[entry];
  // Each of the 20 ties is expected 200 times, with a standard deviation of 14.
  BOOST_TEST(ties.size() == 20U);
  for (const auto& [tie, count] : ties)
    BOOST_TEST(std::abs(count - 200) < 60);
}

BOOST_AUTO_TEST_CASE(a_draw_keeps_a_clubs_teams_apart_whenever_that_is_possible) {
  for (size_t teams = 4; teams <= max_cup_teams; teams *= 2)
    for (const auto of_club : {teams / 2, teams / 2 + 1}) {
      auto format = knock_out(teams);
      format.keep_apart = {teams_from(0, of_club)};
      auto cup = cup_of(format);
      const auto slots = resolve_bracket(cup).rounds[0].slots;
      const auto draw = random_draw(cup.format, 0, slots, teams);
      const auto together = std::ranges::count_if(
        draw.entries, [&](const draw_entry& x) { return std::max(x[0], x[1]) < of_club; });
      BOOST_TEST(fits_round(draw, cup.format.rounds[0]));
      BOOST_TEST(static_cast<size_t>(together) == of_club - teams / 2);
      cup.draws = {draw};
      BOOST_TEST(early_meetings(cup, resolve_bracket(cup)).size() == of_club - teams / 2);
    }
}

BOOST_AUTO_TEST_CASE(a_drawn_bracket_spreads_every_club_as_evenly_as_possible) {
  for (const size_t teams : {5U, 8U, 11U, 13U, 16U, 21U, 32U, 47U, 256U})
    for (const size_t size : {2U, 3U, 4U, 5U})
      for (uint64_t seed = 0; seed < (teams > 32 ? 2 : 10); ++seed) {
        auto cup = cup_of(of_clubs(teams, size, draw_method::drawn_bracket));
        const auto drawn = with_first_draw(cup, seed);
        BOOST_TEST_REQUIRE(fits_round(*cup.draws[0], cup.format.rounds[0]));
        // No tie can be reached by more of a club's teams than its share.
        for (const auto& round : drawn.rounds)
          for (const auto& place : round.survivors) {
            std::map<size_t, size_t> of_club;
            for (const auto who : place.candidates)
              BOOST_TEST_REQUIRE(
                (++of_club[static_cast<size_t>(who) / size] - 1) * round.survivors.size() < size,
                teams << " teams, clubs of " << size << ", seed " << seed);
          }
        BOOST_TEST(early_meetings(cup, drawn).empty() == (size == 2));
      }
}

BOOST_AUTO_TEST_CASE(a_clubs_teams_can_meet_from_the_chosen_round_on_and_not_before) {
  for (const auto method : {draw_method::each_round, draw_method::drawn_bracket}) {
    std::set<size_t> rounds;
    for (uint64_t seed = 0; seed < 40; ++seed) {
      auto format = knock_out(13, method);
      format.keep_apart = {{0, 1}, {2, 3}, {11, 12}};
      format.keep_apart_until = 4;
      auto cup = cup_of(format);
      played_by_seed(cup, seed);
      for (const auto& x : cup.matches)
        if (x.home + x.away == 1)
          rounds.insert(x.round);
    }
    BOOST_CHECK((rounds == std::set<size_t>{2, 3}));
  }
}

BOOST_AUTO_TEST_CASE(a_plate_takes_first_match_losers_and_keeps_clubs_apart) {
  for (size_t teams = 9; teams <= 24; ++teams)
    for (uint64_t seed = 0; seed < 10; ++seed) {
      auto format = knock_out(teams, draw_method::drawn_bracket);
      format.has_preliminary_round = format.has_plate = format.is_plate_first_match_only = true;
      format.keep_apart = {{0, 1}, {2, 3}, {4, 5}};
      format.keep_apart_until = 2;
      auto cup = cup_of(format);
      const auto drawn = with_first_draw(cup, seed);
      BOOST_TEST(early_meetings(cup, drawn).empty(), teams << " teams, seed " << seed);
      const auto end = played_at_random(cup, seed);
      const auto first = main_rounds(cup.format);
      const auto& plate = end.rounds[first];
      BOOST_TEST(end.is_complete);
      for (size_t i = 0; i < plate.ties.size(); ++i)
        BOOST_TEST(plate.ties[i].home == drawn.rounds[first].ties[i].home);
      for (const auto who : teams_from(0, teams)) {
        const auto has_won = std::ranges::any_of(std::span{end.rounds}.first(2), [who](auto& x) {
          return std::ranges::count(x.ties, who, &cup_tie::winner) > 0;
        });
        const auto is_in_plate = slot_of_team(plate.slots, who).has_value();
        BOOST_TEST(!(has_won && is_in_plate));
        BOOST_TEST((has_won || is_in_plate));
      }
    }
}

BOOST_AUTO_TEST_CASE(every_size_can_play_for_every_place) {
  for (size_t teams = 2; teams <= max_cup_teams; teams += teams < 40 ? 1 : 27)
    for (size_t kind = 0; kind < 4; ++kind) {
      const auto method = static_cast<draw_method>((teams + kind) % 4);
      auto format = knock_out(teams, method);
      if (kind == 1 && teams >= 8)
        format = with_groups(teams, {teams / 4, 2, teams % 2}, method);
      if (kind == 2 && teams >= 3) {
        format = knock_out(teams - teams / 3, method);
        format.rounds.push_back({.entrants = teams_from(teams - teams / 3, teams / 3)});
      }
      format.has_third_place = kind == 3 && teams >= 4;
      format.has_every_place = true;
      auto cup = cup_of(format);
      auto end = played_at_random(cup, teams);
      BOOST_TEST_REQUIRE(end.positions.size() == teams);
      BOOST_TEST((end.is_complete && end.positions[0] == end.winner));
      for (const auto& round : std::span{end.rounds}.subspan(main_rounds(cup.format)))
        for (const auto& tie : round.ties)
          BOOST_CHECK(std::ranges::find(end.positions, tie.winner)
                      < std::ranges::find(end.positions, tie.loser));
      std::ranges::sort(end.positions);
      BOOST_TEST(end.positions == teams_from(0, teams), teams << " teams, kind " << kind);
    }
}

BOOST_AUTO_TEST_CASE(group_winners_meet_runners_up_of_other_groups) {
  for (uint64_t seed = 0; seed < 20; ++seed) {
    auto drawn = cup_of(with_groups(32, {8, 2}, draw_method::each_round));
    const auto round = played_at_random(drawn, seed).rounds[1];
    for (const auto& tie : round.ties) {
      BOOST_TEST(round.slots[tie.home].position + round.slots[tie.away].position == 1U);
      BOOST_TEST(round.slots[tie.home].group != round.slots[tie.away].group);
    }
    auto fixed = cup_of(with_groups(32, {8, 2}, draw_method::drawn_bracket));
    BOOST_TEST(earliest_rematch(played_at_random(fixed, seed)) == 0U);
  }
}

BOOST_AUTO_TEST_CASE(the_best_third_placed_teams_go_through_and_avoid_their_own_group) {
  for (uint64_t seed = 0; seed < 50; ++seed) {
    auto cup = cup_of(with_groups(24, {6, 2, 4}, draw_method::drawn_bracket));
    const auto end = played_at_random(cup, seed);
    const auto& thirds = end.rounds[0].best_placed;
    BOOST_TEST_REQUIRE(thirds.size() == 6U);
    for (size_t i = 0; i < thirds.size(); ++i) {
      BOOST_TEST(slot_of_team(end.rounds[1].slots, thirds[i].row.team).has_value() == (i < 4));
      BOOST_TEST(thirds[i].row.points <= thirds[i == 0 ? 0 : i - 1].row.points);
    }
    BOOST_TEST(earliest_rematch(end) < 3U);
  }
}

BOOST_AUTO_TEST_CASE(a_tournament_rests_every_team_and_books_no_pitch_twice) {
  for (size_t teams = 8; teams <= 40; ++teams) {
    auto format = with_groups(teams, {teams / 4, 2}, draw_method::drawn_bracket);
    format.has_third_place = format.has_plate = true;
    if (teams % 2 == 1)
      format = knock_out(teams);
    format.has_every_place = teams % 3 == 0;
    format.has_plate = format.has_plate && !format.has_every_place;
    auto cup = cup_of(format);
    const tournament_rules rules{12, 3, static_cast<int>(teams), 1 + teams % 5};
    const auto before = plan_tournament(cup.format, resolve_bracket(cup), rules);
    const auto timetable = plan_tournament(cup.format, played_at_random(cup, teams), rules);
    BOOST_TEST_REQUIRE(timetable.size() == cup.matches.size());
    std::map<team, std::set<int>> kick_offs;
    std::set<std::pair<int, size_t>> booked;
    for (const auto& x : cup.matches) {
      const auto [minute, pitch] = timetable.at({x.round, x.tie, x.leg});
      BOOST_TEST(minute == before.at({x.round, x.tie, x.leg}).minute);
      BOOST_TEST((pitch < rules.pitches && minute % 15 == 0));
      BOOST_TEST(booked.emplace(minute, pitch).second);
      BOOST_TEST(
        (kick_offs[x.home].insert(minute).second && kick_offs[x.away].insert(minute).second));
    }
    for (const auto& [who, minutes] : kick_offs)
      BOOST_CHECK(
        std::ranges::adjacent_find(
          minutes, [&](int a, int b) { return b - a < rules.match_minutes + rules.rest_minutes; })
        == minutes.end());
    BOOST_TEST(timetable.at({main_rounds(cup.format) - 1, 0, 0}).minute == booked.rbegin()->first);
  }
}
