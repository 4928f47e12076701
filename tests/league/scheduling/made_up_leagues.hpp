// Leagues for the scheduling tests, and checks that share no code with the scheduler.
#pragma once

#include <boost/test/unit_test.hpp>

#include "league/simulation/counter_draw.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "server/seasons/schedules/planned_league.hpp"
#include "server/seasons/schedules/schedule_draft.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace touchline::testing::leagues {

using texts = std::vector<std::string>;

inline scheduling::date day_of(const std::string& text) {
  return server::plan_date(text).value();
}

inline std::string days_after(const std::string& date, int days) {
  return timetable::date_text(day_of(date) + std::chrono::days{days});
}

/// The nth Sunday of the season, from 0.
inline std::string sunday(int week) {
  return days_after("2026-09-06", 7 * week);
}

inline unsigned weekday_of(const std::string& date) {
  return std::chrono::weekday{day_of(date)}.iso_encoding();
}

inline DateRange dates(const std::string& start, const std::string& end = {}) {
  DateRange out;
  out.set_start(start);
  out.set_end(end);
  return out;
}

inline MatchDay match_day(uint32_t weekday, const texts& kick_offs) {
  MatchDay out;
  out.set_weekday(weekday);
  out.mutable_kick_offs()->Add(kick_offs.begin(), kick_offs.end());
  return out;
}

inline bool covers(const auto& ranges, const std::string& date) {
  return std::ranges::any_of(ranges, [&](const DateRange& x) {
    return x.start() <= date && date <= (x.end().empty() ? x.start() : x.end());
  });
}

inline bool mentions(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

/// Divisions "A", "B", ... with teams "a1", "a2", ..., named "Team a1". They play at 10:30 on 30
/// Sundays from September to April, with a winter break.
inline LeagueSeason league_of(const std::vector<uint32_t>& sizes) {
  LeagueSeason out;
  out.set_season("2026-27");
  out.mutable_league()->set_pyramid("town");
  for (char letter = 'a'; const auto size : sizes) {
    auto& division = *out.mutable_league()->add_divisions();
    division.set_league("town." + std::to_string(out.league().divisions_size()));
    division.set_name(std::string{"Division "} + static_cast<char>(letter - 'a' + 'A'));
    auto& entry = *out.add_divisions();
    *entry.mutable_division() = division;
    for (uint32_t number = 1; number <= size; ++number) {
      auto& team = *entry.mutable_list()->add_teams();
      team.set_team(letter + std::to_string(number));
      team.set_name("Team " + team.team());
    }
    ++letter;
  }
  auto& calendar = *out.mutable_calendar();
  calendar.set_start(sunday(0));
  calendar.set_end(sunday(33));
  *calendar.add_days() = match_day(7, {"10:30"});
  *calendar.add_closed() = dates("2026-12-20", "2027-01-10");
  return out;
}

inline LeagueSeason::Entry& division_of(LeagueSeason& season, const std::string& team) {
  return *season.mutable_divisions(team[0] - 'a');
}

/// Adds "Park 1", "Park 2", ...
inline Ground& share_ground(LeagueSeason& season, const texts& teams, uint32_t pitches = 1) {
  auto& ground = *season.add_grounds();
  ground.set_ground_id("park-" + std::to_string(season.grounds_size()));
  ground.set_name("Park " + std::to_string(season.grounds_size()));
  for (uint32_t pitch = 1; pitches > 1 && pitch <= pitches; ++pitch)
    ground.add_pitches("Pitch " + std::to_string(pitch));
  for (const auto& team : teams) {
    ground.add_teams(team);
    (*division_of(season, team).mutable_home_grounds())[team] = ground.ground_id();
  }
  return ground;
}

inline SchedulingRule& add_rule(LeagueSeason& season, SchedulingRuleKind kind, const texts& teams,
                                const std::vector<DateRange>& when = {}) {
  auto& rule = *season.mutable_calendar()->add_rules();
  rule.set_kind(kind);
  rule.mutable_teams()->Add(teams.begin(), teams.end());
  rule.mutable_dates()->Add(when.begin(), when.end());
  return rule;
}

/// Asks for the divisions without fixtures.
inline DraftRequest request_for(const LeagueSeason& season, uint32_t meetings, uint64_t seed = 1) {
  DraftRequest asked;
  asked.set_seed(seed);
  for (const auto& x : season.divisions())
    if (x.list().fixtures().empty()) {
      asked.add_divisions()->set_league(x.division().league());
      asked.mutable_divisions()->rbegin()->set_meetings(meetings);
    }
  return asked;
}

/// Drafts, and stores the lists in the season.
inline ScheduleDraft accept_draft(LeagueSeason& season, const DraftRequest& asked) {
  const auto draft = server::draft_schedule(season, asked);
  BOOST_TEST_REQUIRE(draft.has_value(), (draft ? "" : draft.error().text));
  for (const auto& list : draft->lists()) {
    auto& stored = *division_of(season, list.teams(0).team()).mutable_list();
    *stored.mutable_fixtures() = list.fixtures();
    *stored.mutable_rules() = list.rules();
    stored.set_league_name(list.league_name());
  }
  return *draft;
}

inline ScheduleDraft accept_draft(LeagueSeason& season, uint32_t meetings = 2) {
  return accept_draft(season, request_for(season, meetings));
}

inline std::vector<Fixture> all_fixtures(const LeagueSeason& season) {
  std::vector<Fixture> out;
  for (const auto& x : season.divisions())
    out.insert(out.end(), x.list().fixtures().begin(), x.list().fixtures().end());
  return out;
}

/// The matches that are not on the date of most of their round.
inline size_t matches_outside_rounds(const FixtureList& list) {
  std::map<std::string, std::map<std::string, size_t>> rounds;
  for (const auto& x : list.fixtures())
    ++rounds[x.round()][x.date()];
  auto outside = static_cast<size_t>(list.fixtures_size());
  for (const auto& round : rounds)
    outside -= std::ranges::max_element(round.second, {}, [](auto& x) { return x.second; })->second;
  return outside;
}

/// The dates on which a team, a pitch or a referee is needed twice or a ground is closed, found
/// minute by minute.
inline std::set<std::string> double_booked_dates(const LeagueSeason& season) {
  constexpr uint32_t whole_day = 24 * 60;
  constexpr uint32_t step = 15;
  std::map<std::tuple<std::string, std::string, uint32_t>, int> uses;
  std::set<std::string> found;
  for (const auto& entry : season.divisions())
    for (const auto& x : entry.list().fixtures()) {
      if (x.date().empty())
        continue;
      const auto use = [&](const std::string& what, uint32_t from, uint32_t length, int capacity) {
        for (auto minute = from; minute < from + length; minute += step)
          if (++uses[{x.date(), what, minute}] > capacity)
            found.insert(x.date());
      };
      use(x.home(), 0, step, 1);
      use(x.away(), 0, step, 1);
      const auto from = timetable::read_time(x.time()).value_or(0);
      const auto length = x.time().empty() ? whole_day : 120;
      for (const auto& referee : entry.referees())
        if (referee.number() == x.number())
          use(referee.account(), from, length, 1);
      for (const auto& ground : season.grounds()) {
        if (std::ranges::count(ground.teams(), x.home()) == 0)
          continue;
        use(ground.name(), from, length, std::max(ground.pitches_size(), 1));
        if (!x.pitch().empty())
          use(ground.name() + x.pitch(), from, length, 1);
        if (covers(ground.closed(), x.date()))
          found.insert(x.date());
      }
    }
  return found;
}

/// Whether a match breaks a rule other than MATCH_ON.
inline bool breaks(const SchedulingRule& rule, const Fixture& x, const std::vector<Fixture>& all) {
  const auto names
    = [&](const std::string& team) { return std::ranges::count(rule.teams(), team) > 0; };
  const auto on_its_dates = covers(rule.dates(), x.date());
  switch (rule.kind()) {
    case TEAM_UNAVAILABLE:
      return on_its_dates && (names(x.home()) || names(x.away()));
    case NOT_AT_HOME:
      return on_its_dates && names(x.home());
    case AT_HOME:
      return on_its_dates && names(x.away());
    case HOME_DAY:
      return names(x.home()) && weekday_of(x.date()) != rule.home_day().weekday();
    case ALTERNATE_AT_HOME:
      return names(x.home()) && std::ranges::count_if(all, [&](const Fixture& y) {
                                  return y.date() == x.date() && names(y.home());
                                }) > 1;
    default:
      return false;
  }
}

/// The numbers of the rules that the season's fixtures break.
inline std::set<uint32_t> broken_rules(const LeagueSeason& season) {
  const auto all = all_fixtures(season);
  std::set<uint32_t> found;
  for (uint32_t number = 1; const auto& rule : season.calendar().rules()) {
    const auto is_fixed = [&](const Fixture& x) {
      return x.home() == rule.teams(0) && x.away() == rule.teams(1)
             && covers(rule.dates(), x.date());
    };
    if (rule.kind() == MATCH_ON
          ? std::ranges::none_of(all, is_fixed)
          : std::ranges::any_of(all, [&](auto& x) { return breaks(rule, x, all); }))
      found.insert(number);
    ++number;
  }
  return found;
}

class test_dice {
public:
  explicit test_dice(uint64_t seed) : draws_{seed} {}

  uint32_t below(size_t bound) { return draws_.below(static_cast<uint32_t>(bound), counter_++); }
  bool one_in(uint32_t odds) { return below(odds) == 0; }
  std::string any_sunday() { return sunday(static_cast<int>(below(34))); }

private:
  league::counter_draw draws_;
  uint64_t counter_ = 0;
};

/// One to three divisions of two to seven teams, with grounds, closures and rules of every kind.
inline LeagueSeason random_league(test_dice& dice) {
  std::vector<uint32_t> sizes(1 + dice.below(3));
  for (auto& size : sizes)
    size = 2 + dice.below(6);
  auto season = league_of(sizes);
  auto& calendar = *season.mutable_calendar();
  const std::vector<texts> times{{"10:30"}, {"10:30", "14:00"}, {"10:30", "11:30", "13:00"}, {}};
  *calendar.mutable_days(0) = match_day(7, times[dice.below(times.size())]);
  if (dice.one_in(4))
    *calendar.add_days() = match_day(6, {"15:00"});
  if (dice.one_in(3))
    *calendar.add_midweek() = match_day(3, {"18:30"});
  if (dice.one_in(4)) {
    auto& own = *calendar.add_division_days();
    own.set_league("town.1");
    *own.add_days() = match_day(6 + dice.below(2), {"11:15"});
  }
  *calendar.add_closed() = dates(dice.any_sunday());
  texts teams;
  for (const auto& entry : season.divisions())
    for (const auto& x : entry.list().teams())
      teams.insert(teams.begin() + dice.below(teams.size() + 1), x.team());
  for (auto next = teams.begin(); teams.end() - next > 4 && !dice.one_in(5);) {
    const auto last = next + 2 + dice.below(3);
    auto& ground = share_ground(season, {next, last}, dice.one_in(3) ? 2 : 1);
    if (const auto from = dice.any_sunday(); dice.one_in(3))
      *ground.add_closed() = dates(from, days_after(from, static_cast<int>(dice.below(40))));
    next = last;
  }
  for (auto count = dice.below(5); count > 0; --count) {
    const auto kind = static_cast<SchedulingRuleKind>(1 + dice.below(6));
    const auto first = dice.below(teams.size());
    texts named{teams[first]};
    if (kind == ALTERNATE_AT_HOME)
      named.push_back(teams[(first + 1) % teams.size()]);
    auto& rule = add_rule(season, kind, kind == MATCH_ON ? texts{"a1", "a2"} : named,
                          {dates(dice.any_sunday())});
    if (kind == HOME_DAY)
      *rule.mutable_home_day() = match_day(5 + dice.below(2), {"19:45"});
    rule.set_preference(dice.one_in(4));
  }
  return season;
}

} // namespace touchline::testing::leagues
