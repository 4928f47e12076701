#include "server/seasons/schedules/league_grounds.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/league_values.hpp"
#include "league/names/team_names.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/seasons/clashes.hpp"
#include "server/seasons/closures.hpp"
#include "server/seasons/league_season.hpp"
#include "server/seasons/schedules/calendar_proposal.hpp"
#include "server/seasons/schedules/cup_dates.hpp"
#include "server/seasons/schedules/planned_league.hpp"
#include "server/shared/formats/schedule_phrases.hpp"
#include "server/shared/reads/optional_reads.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace touchline::server {

namespace {

std::string most_used(const std::map<std::string, int>& matches_by_ground) {
  return std::ranges::max_element(matches_by_ground, {}, [](auto& x) { return x.second; })->first;
}

void add_day_range(const std::string& from, const std::string& to,
                   std::vector<timetable::day_range>& all) {
  if (const auto first = plan_date(from))
    all.push_back({*first, plan_date(to).value_or(*first)});
}

/// A division that the league does not know yet has only its teams and their stadiums.
void read_new_division(optional_reads& reads, LeagueSeason& season, const std::string& key) {
  auto& entry = *season.add_divisions();
  entry.mutable_division()->set_league(key);
  TeamList all;
  all.set_league(key);
  *entry.mutable_list()->mutable_teams() = reads.read<Teams>(all).teams();
  for (const auto& x : entry.list().teams()) {
    const auto id = team_id(season.league().pyramid(), key, x.team());
    auto home = std::ranges::find_if(
      season.grounds(), [&id](const Ground& y) { return std::ranges::count(y.teams(), id) > 0; });
    const auto* ground = home == season.grounds().end() ? nullptr : &*home;
    if (!ground) {
      TeamGet one;
      one.set_league(key);
      one.set_team(x.team());
      Fixture at_stadium;
      at_stadium.set_ground(reads.read<TeamDetails>(one).stadium());
      if (at_stadium.ground().empty())
        continue;
      ground = ground_of(season, entry, at_stadium);
      if (!ground) {
        auto* added = season.add_grounds();
        added->set_ground_id(league::team_key(at_stadium.ground()));
        added->set_name(at_stadium.ground());
        ground = added;
      }
    }
    (*entry.mutable_home_grounds())[x.team()] = ground->ground_id();
  }
}

void add_pitches(const std::string& name, const scheduling::ground& site,
                 timetable::known_grounds& to) {
  if (site.pitches > 1)
    to.pitches[name] = site.pitches;
  to.sites[name] = site;
}

/// A mended list keeps a match's pitch, so it must not know those that cannot be used.
FixtureList without_lost_pitches(const LeagueSeason& season, const LeagueSeason::Entry& entry,
                                 const ground_closures& closures) {
  auto list = entry.list();
  for (auto& x : *list.mutable_fixtures()) {
    const auto day = plan_date(x.date());
    if (const auto* ground = ground_of(season, entry, x);
        day && ground && is_open(x)
        && !closures.of(*ground).offers(
          pitch_at(*ground, entry.list(), x),
          {*day, plan_time(x.time()), match_minutes(season.calendar())}))
      x.clear_pitch();
  }
  return list;
}

void add_own_division(const LeagueSeason& season, const LeagueSeason::Entry& entry,
                      const ground_closures& closures, wished_season& out) {
  const auto& list = entry.list();
  if (!list.fixtures().empty())
    out.now = without_lost_pitches(season, entry, closures);
  for (const auto& x : list.teams()) {
    Fixture at_home;
    at_home.set_home(x.team());
    const auto* ground = ground_of(season, entry, at_home);
    out.teams.push_back(x.name());
    out.keys[x.name()] = x.team();
    out.grounds.of_team[x.name()] = ground ? ground->name() : std::string{};
    out.grounds.home_sites[x.name()] = closures.at_home(entry, x.team());
  }
  for (const auto& x : list.fixtures()) {
    const auto day = plan_date(x.date().empty() ? x.postponed_from() : x.date());
    const auto* ground = ground_of(season, entry, x);
    if (day && ground && !x.ground().empty() && is_league_match(x))
      out.grounds.venues.push_back({team_name_in(list.teams(), x.home()),
                                    team_name_in(list.teams(), x.away()), *day, ground->name()});
  }
}

void add_other_division(const LeagueSeason& season, const LeagueSeason::Entry& entry,
                        timetable::known_grounds& to) {
  for (const auto& x : entry.list().fixtures()) {
    const auto day = plan_date(x.date());
    if (const auto* ground = ground_of(season, entry, x); day && ground && takes_place(x))
      to.bookings.push_back(
        {ground->name(), *day, plan_time(x.time()), entry.division().name(), x.home()});
  }
}

} // namespace

tl::expected<wished_season, refusal> read_wished_season(entity_access& access,
                                                        const std::string& league,
                                                        const std::string& season) {
  auto whole = read_league_season(access, std::string{pyramid_of(league)}, season,
                                  {.competitions = {league}});
  if (!whole)
    return tl::unexpected{whole.error()};
  for (const auto& cup : whole->league().cups())
    if (cup.league() == league)
      return tl::unexpected{refusal{INVALID_ARGUMENT, cup_has_no_draft(cup.name())}};
  const auto is_own = [&league](auto& x) { return x.division().league() == league; };
  if (std::ranges::none_of(whole->divisions(), is_own)) {
    optional_reads reads{access};
    read_new_division(reads, *whole, league);
    if (const auto& failure = reads.failure())
      return tl::unexpected{*failure};
  }
  wished_season out{league, season, {}, {}, {}, {}, {}};
  const ground_closures closures{*whole};
  for (const auto& entry : whole->divisions())
    if (is_own(entry))
      add_own_division(*whole, entry, closures, out);
    else
      add_other_division(*whole, entry, out.grounds);
  for (const auto& x : whole->grounds())
    add_pitches(x.name(), closures.of(x), out.grounds);
  out.grounds.match_minutes = match_minutes(whole->calendar());
  out.time_zone = whole->league().settings().time_zone();
  if (out.time_zone.empty() && out.now)
    out.time_zone = out.now->rules().time_zone();
  // Breaks are inferred only for a list that is mended: a new one has its own in its wishes.
  const auto calendar = out.now ? working_calendar(*whole) : whole->calendar();
  for (const auto& x : calendar.closed())
    add_day_range(x.start(), x.end(), out.closed);
  for (const auto& x : reserved_cup_dates(*whole)) {
    // Teams that are out of the cup may have been given a league match on a cup date.
    const auto is_within
      = [&x](const Fixture& y) { return takes_place(y) && actors::is_in_range(x, y.date()); };
    if (!out.now || std::ranges::none_of(out.now->fixtures(), is_within))
      add_day_range(x.start(), x.end(), out.closed);
  }
  return out;
}

void add_venues(const league::season_file& kept, timetable::known_grounds& to) {
  std::map<std::string, std::map<std::string, int>> matches;
  for (auto& x : kept.matches) {
    ++matches[kept.team_name(x.home)][x.ground];
    if (const auto day = actors::parse_date(x.date.to_string()); day && !x.ground.empty())
      to.venues.push_back({kept.team_name(x.home), kept.team_name(x.away), *day, x.ground});
  }
  for (auto& [team, by_ground] : matches)
    to.of_team[team] = most_used(by_ground);
}

void add_bookings(const league::season_file& other, const std::string& division,
                  timetable::known_grounds& to) {
  for (auto& x : other.matches)
    if (const auto day = actors::parse_date(x.date.to_string()); day && !x.ground.empty())
      to.bookings.push_back(
        {x.ground, *day, timetable::read_time(x.time), division, other.team_name(x.home)});
}

} // namespace touchline::server
