#include "server/seasons/schedules/wished_list.hpp"

#include "actors/league/calendar.hpp"
#include "league/names/team_names.hpp"
#include "league/timetable/spoken_dates.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/values.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <numeric>

namespace touchline::server {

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
    if (!x.postponed_from().empty())
      first = std::min(first, x.postponed_from());
    if (!is_league_match(x) || x.date().empty() || is_void(x) || x.state() == POSTPONED)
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

std::string closed_lines(const std::vector<timetable::day_range>& closed) {
  std::string out;
  for (const auto& x : closed)
    out.append("closed: ")
      .append(timetable::date_text(x.first))
      .append(" to ")
      .append(timetable::date_text(x.last))
      .append("\n");
  return out;
}

/// The matches of the list that is mended, to which `drafted_match::kept` refers.
std::vector<const Fixture*> kept_fixtures(const std::optional<FixtureList>& list) {
  std::vector<const Fixture*> out;
  if (list)
    for (const auto& x : list->fixtures())
      if (is_league_match(x))
        out.push_back(&x);
  return out;
}

std::vector<timetable::kept_match> kept_matches_of(const std::optional<FixtureList>& list) {
  std::vector<timetable::kept_match> out;
  for (const auto* x : kept_fixtures(list)) {
    auto& added = out.emplace_back();
    added.home = team_name_in(list->teams(), x->home());
    added.away = team_name_in(list->teams(), x->away());
    added.round = x->round();
    added.is_void = is_void(*x);
    if (x->state() != POSTPONED && !added.is_void)
      added.day = actors::parse_date(x->date());
    if (x->state() == POSTPONED)
      added.postponed_from = actors::parse_date(x->postponed_from());
  }
  return out;
}

/// A match that keeps its date and time keeps everything else too.
void keep_from_list(const Fixture& old, Fixture& drafted) {
  drafted.set_round(old.round());
  const auto stays
    = old.date() == drafted.date() && (old.time().empty() || old.time() == drafted.time());
  if (stays || drafted.ground().empty() || drafted.ground() == old.ground()) {
    drafted.set_ground(old.ground());
    drafted.set_ground_id(old.ground_id());
  }
  if (stays) {
    drafted.set_time(old.time());
    drafted.set_pitch(old.pitch());
  }
}

/// In the order of the list that is mended, since that tells two matches of the same teams apart.
void add_drafted_fixtures(const wished_season& about, drafted_list& made) {
  const auto kept = kept_fixtures(about.now);
  const auto& matches = made.draft.matches;
  std::vector<size_t> order(matches.size());
  std::iota(order.begin(), order.end(), size_t{0});
  std::ranges::stable_sort(order, {},
                           [&](size_t at) { return matches[at].kept.value_or(kept.size()); });
  made.numbers.resize(matches.size());
  auto& out = made.list;
  for (const auto at : order) {
    const auto& x = matches[at];
    auto& fixture = *out.add_fixtures();
    made.numbers[at] = static_cast<uint32_t>(out.fixtures_size());
    fixture.set_number(made.numbers[at]);
    fixture.set_round(x.round_name());
    fixture.set_date(timetable::date_text(x.day));
    fixture.set_time(timetable::time_text(x.kick_off));
    fixture.set_home(out.teams(x.home).team());
    fixture.set_away(out.teams(x.away).team());
    const auto own = about.grounds.of_team.find(made.wishes.teams[x.home]);
    const auto is_own = own != about.grounds.of_team.end() && own->second == x.ground;
    fixture.set_ground(is_own ? std::string{} : x.ground);
    if (x.kept)
      keep_from_list(*kept[*x.kept], fixture);
  }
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
    *out.mutable_rules() = without_decisions(now->rules());
  } else {
    out.mutable_rules()->set_meetings(made.wishes.meetings);
  }
  for (auto& name : made.wishes.teams) {
    auto& team = *out.add_teams();
    const auto known = keys.find(name);
    team.set_team(known == keys.end() ? league::team_key(name) : known->second);
    team.set_name(name);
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

std::vector<timetable::kept_match> kept_matches(const league::season_file& season) {
  std::vector<timetable::kept_match> out;
  for (const auto& x : season.matches)
    out.push_back({season.team_name(x.home), season.team_name(x.away), x.round,
                   actors::parse_date(x.date.to_string())});
  return out;
}

tl::expected<drafted_list, std::string> draft_list(const std::string& text,
                                                   const wished_season& about,
                                                   timetable::calendar_day today,
                                                   const timetable::draft_options& how) {
  const auto lines = text + '\n' + closed_lines(about.closed)
                     + (about.now ? kept_lines(*about.now, today) : std::string{});
  auto grounds = about.grounds;
  // What has been played stays, even at a ground that was closed.
  if (about.now)
    grounds.closed_since = today;
  auto wishes
    = timetable::read_wishes(lines, today, about.teams, grounds,
                             usual_meetings(about.now ? about.now->rules() : SeasonRules{}));
  if (!wishes)
    return tl::unexpected{"Error in the scheduling rules: " + wishes.error() + '.'};
  const auto kept = kept_matches_of(about.now);
  timetable::avoid_lost_days(kept, *wishes);
  auto draft = timetable::draft_season(*wishes, how);
  if (!draft)
    return tl::unexpected{draft.error()};
  timetable::match_with_kept(kept, *wishes, *draft);
  drafted_list made{std::move(*wishes), std::move(*draft), {}, {}};
  made.list = message_of(made, about);
  add_drafted_fixtures(about, made);
  return made;
}

} // namespace touchline::server
