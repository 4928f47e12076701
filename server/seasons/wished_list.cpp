#include "server/seasons/wished_list.hpp"

#include "actors/calendar.hpp"
#include "league/team_names.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "messages/values.hpp"

#include <array>
#include <chrono>
#include <map>
#include <numeric>

namespace touchline::nodes {

namespace {

std::string line_of(bool stays, const std::string& home, const std::string& away,
                    const std::string& date, const std::string& time) {
  return (stays ? "played: " : "listed: ") + home + " - " + away + " on " + date
         + (time.empty() ? "" : " " + time) + '\n';
}

/// How many matches there are on which day of the week.
using weekday_counts = std::array<int, 7>;

std::optional<unsigned> weekday_of(const Fixture& x) {
  auto day = actors::parse_date(x.date());
  if (!day)
    return std::nullopt;
  return std::chrono::weekday{std::chrono::sys_days{*day}}.c_encoding();
}

/// Whether a match is on a day of the week that is none of the league's match days.
bool is_rare(const weekday_counts& counts, const Fixture& x) {
  constexpr int few = 10;
  auto day = weekday_of(x);
  return day && counts.at(*day) * few < std::accumulate(counts.begin(), counts.end(), 0);
}

/// The list of a season as wishes for the rest of it. Days that are over take no more matches.
std::string kept_lines(const FixtureList& list, timetable::calendar_day today) {
  std::map<std::string, std::string> names;
  for (auto& x : list.teams())
    names[x.team()] = x.name();
  weekday_counts weekdays{};
  for (auto& x : list.fixtures())
    if (auto day = weekday_of(x))
      ++weekdays.at(*day);
  const auto now = timetable::date_text(today);
  auto first = now;
  std::string out;
  for (auto& x : list.fixtures()) {
    if (x.play_off() || x.date().empty() || x.state() == VOID || x.state() == POSTPONED)
      continue;
    // In the middle of a week somebody chose the day for this match.
    const auto stays = x.has_score() || x.date() < now || is_rare(weekdays, x);
    out += line_of(stays, names[x.home()], names[x.away()], x.date(), x.time());
    first = std::min(first, x.date());
  }
  if (first < now)
    out += "closed: " + first + " to " + timetable::date_text(today - std::chrono::days{1}) + '\n';
  return out;
}

/// Where the list has a match of these teams, best of this day; empty for the ground of the hosts.
std::string listed_ground(const std::optional<FixtureList>& list, const Fixture& match) {
  const Fixture* found = nullptr;
  if (list)
    for (auto& x : list->fixtures())
      if (x.home() == match.home() && x.away() == match.away()
          && (!found || x.date() == match.date()))
        found = &x;
  return found ? found->ground() : std::string{};
}

FixtureListGenerate message_of(const drafted_list& made, const wished_season& about) {
  const auto& now = about.now;
  const auto& keys = about.keys;
  FixtureListGenerate out;
  out.set_league(about.league);
  out.set_season(about.season);
  out.set_league_name(made.wishes.league.empty() ? about.league : made.wishes.league);
  if (now) {
    out.set_league_name(now->league_name());
    *out.mutable_rules() = now->rules();
    // Decided since, by messages of their own.
    out.mutable_rules()->clear_adjustments();
    out.mutable_rules()->clear_withdrawn();
  } else {
    out.mutable_rules()->set_meetings(made.wishes.meetings);
  }
  for (auto& name : made.wishes.teams) {
    auto& team = *out.add_teams();
    const auto known = keys.find(name);
    team.set_team(known == keys.end() ? league::team_key(name) : known->second);
    team.set_name(name);
  }
  for (auto& x : made.draft.matches) {
    auto& fixture = *out.add_fixtures();
    fixture.set_number(static_cast<uint32_t>(out.fixtures_size()));
    fixture.set_round("Round " + std::to_string(x.round));
    fixture.set_date(timetable::date_text(x.day));
    fixture.set_time(timetable::time_text(x.kick_off));
    fixture.set_home(out.teams(x.home).team());
    fixture.set_away(out.teams(x.away).team());
    const auto own = about.grounds.of_team.find(made.wishes.teams[x.home]);
    const auto is_own = own != about.grounds.of_team.end() && own->second == x.ground;
    fixture.set_ground(is_own ? listed_ground(now, fixture) : x.ground);
  }
  return out;
}

} // namespace

std::string kept_lines(const league::season_file& season) {
  std::string out;
  for (auto& x : season.matches)
    out += line_of(x.counts(), season.team_name(x.home), season.team_name(x.away),
                   x.date.to_string(), x.time);
  return out;
}

tl::expected<drafted_list, std::string> draft_list(const std::string& text,
                                                   const wished_season& about,
                                                   timetable::calendar_day today,
                                                   const timetable::draft_options& how) {
  auto wishes
    = timetable::read_wishes(about.now ? text + '\n' + kept_lines(*about.now, today) : text, today,
                             about.teams, about.grounds);
  if (!wishes)
    return tl::unexpected{"In the wishes, " + wishes.error() + '.'};
  auto draft = timetable::draft_season(*wishes, how);
  if (!draft)
    return tl::unexpected{draft.error()};
  drafted_list made{std::move(*wishes), std::move(*draft), {}};
  made.list = message_of(made, about);
  return made;
}

} // namespace touchline::nodes
