#include "server/exports/league_text.hpp"

#include "actors/season_rules.hpp"
#include "league/files/point_decisions.hpp"
#include "league/files/workbook.hpp"
#include "league/match_reader.hpp"
#include "messages/values.hpp"
#include "nodes/configuration/output_format.hpp"
#include "server/history/kick_off.hpp"

#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <map>
#include <utility>

namespace touchline::front {

namespace {

// -- CSV ------------------------------------------------------------------------------------------

/// A number has the sign of the country, and a text nothing that ends its cell.
std::string csv_cell(std::string text, league::cell_kind kind, const league::csv_style& style) {
  if (kind == league::cell_kind::number)
    std::ranges::replace(text, '.', style.decimal_sign);
  auto out = nodes::csv_field(text);
  return out.find(style.separator) == std::string::npos || out.starts_with('"') ? out
                                                                                : '"' + out + '"';
}

std::string csv_of(const std::vector<league::sheet_column>& columns,
                   const std::vector<std::vector<std::string>>& rows,
                   const league::csv_style& style = {}) {
  std::string out;
  auto add = [&](size_t place, const std::string& cell, league::cell_kind kind) {
    if (place > 0)
      out += style.separator;
    out += csv_cell(cell, kind, style);
  };
  for (size_t i = 0; i < columns.size(); ++i)
    add(i, columns[i].heading, league::cell_kind::text);
  out += "\r\n";
  for (auto& row : rows) {
    for (size_t i = 0; i < row.size(); ++i)
      add(i, row[i], columns[i].kind);
    out += "\r\n";
  }
  return out;
}

struct sheet {
  std::vector<league::sheet_column> columns;
  std::vector<std::vector<std::string>> rows;
};

/// For people: "home_goals" is "Home goals", and teams have names, no keys.
sheet for_people(sheet x) {
  for (size_t i = x.columns.size(); i-- > 0;) {
    auto& heading = x.columns[i].heading;
    if (heading == "home" || heading == "away" || heading == "team") {
      x.columns.erase(x.columns.begin() + static_cast<std::ptrdiff_t>(i));
      for (auto& row : x.rows)
        row.erase(row.begin() + static_cast<std::ptrdiff_t>(i));
      continue;
    }
    if (heading.ends_with("_name"))
      heading.resize(heading.size() - std::string_view{"_name"}.size());
    std::ranges::replace(heading, '_', ' ');
    heading.front() = static_cast<char>(heading.front() - 'a' + 'A');
  }
  return x;
}

std::string csv_for(sheet x, const std::optional<league::csv_style>& style) {
  if (!style)
    return csv_of(x.columns, x.rows);
  // Without the mark Excel takes the text for one in the encoding of the machine.
  constexpr const char* mark = "\xef\xbb\xbf";
  auto shown = for_people(std::move(x));
  return mark + csv_of(shown.columns, shown.rows, *style);
}

std::string workbook_of(const std::string& title, sheet x) {
  auto shown = for_people(std::move(x));
  return league::write_workbook(title, shown.columns, shown.rows);
}

std::map<std::string, std::string> names_of(const FixtureList& list) {
  std::map<std::string, std::string> out;
  for (auto& x : list.teams())
    out[x.team()] = x.name();
  return out;
}

std::string award_name(Award award) {
  return award == TO_HOME ? "home" : award == TO_AWAY ? "away" : award == TO_NOBODY ? "nobody" : "";
}

/// "postponed".
std::string state_name(FixtureState state) {
  auto name = FixtureState_Name(state);
  std::ranges::transform(name, name.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  return name;
}

/// The results of a team that has left count for nothing, whoever adds them up.
std::string state_of(const FixtureList& list, const Fixture& x) {
  const auto is_struck
    = actors::is_expelled(list.rules(), x.home()) || actors::is_expelled(list.rules(), x.away());
  return state_name(is_struck ? VOID : x.state());
}

std::vector<league::sheet_column> table_columns() {
  using enum league::cell_kind;
  return {{"position", number, 9},
          {"team", text, 20},
          {"name", text, 30},
          {"played", number, 8},
          {"won", number, 8},
          {"drawn", number, 8},
          {"lost", number, 8},
          {"goals_for", number, 10},
          {"goals_against", number, 13},
          {"goal_difference", number, 15},
          {"points", number, 8},
          {"deducted", number, 10},
          {"note", text, 40},
          {"place", number, 7},
          {"decided_by", text, 25},
          {"group", text, 10}};
}

std::vector<std::vector<std::string>> table_rows(const LeagueTable& table) {
  std::vector<std::vector<std::string>> rows;
  auto text = [](auto number) { return std::to_string(number); };
  for (auto& x : table.rows())
    rows.push_back({text(x.position()), x.team(), x.name(), text(x.played()), text(x.won()),
                    text(x.drawn()), text(x.lost()), text(x.goals_for()), text(x.goals_against()),
                    text(int64_t{x.goals_for()} - int64_t{x.goals_against()}), text(x.points()),
                    text(x.deducted()), x.note(), text(x.place()), x.decided_by(), x.group()});
  return rows;
}

std::vector<league::sheet_column> fixture_columns() {
  using enum league::cell_kind;
  return {{"number", number, 9},
          {"round", text, 14},
          {"date", day, 12},
          {"time", time, 8},
          {"home", text, 20},
          {"home_name", text, 28},
          {"away", text, 20},
          {"away_name", text, 28},
          {"home_goals", number, 11},
          {"away_goals", number, 11},
          {"award", text, 8},
          {"shootout_home", number, 14},
          {"shootout_away", number, 14},
          {"play_off", text, 9},
          {"state", text, 11},
          {"ground", text, 20},
          {"reason", text, 30},
          {league::home_points_heading, text, 30},
          {league::away_points_heading, text, 30},
          {"season_rules", text, 14}};
}

/// What an import needs beside the matches and the points, as a cell of the first row has it.
std::string rules_cell(const FixtureList& list) {
  FixtureList season;
  for (auto& x : list.teams()) {
    auto& team = *season.add_teams();
    team.set_team(x.team());
    team.set_name(x.name());
  }
  *season.mutable_rules() = list.rules();
  season.mutable_rules()->clear_adjustments();
  google::protobuf::util::JsonPrintOptions options;
  options.preserve_proto_field_names = true;
  std::string out;
  return google::protobuf::util::MessageToJsonString(season, &out, options).ok() ? out : "";
}

/// What was decided about the points of each team, as a cell of its first match has it.
std::map<std::string, std::string> points_of(const FixtureList& list) {
  std::map<std::string, std::vector<league::point_decision>> all;
  for (auto& x : list.rules().deductions())
    all[x.team()].push_back({x.team(), -static_cast<int>(x.points()), {}, {}});
  for (auto& x : list.rules().adjustments())
    all[x.team()].push_back({x.team(), x.points(), x.date(), x.reason()});
  std::map<std::string, std::string> out;
  for (auto& [team, decisions] : all)
    out[team] = league::point_text(decisions);
  return out;
}

std::vector<std::vector<std::string>> fixture_rows(const FixtureList& list, bool played_only) {
  std::vector<std::vector<std::string>> rows;
  auto names = names_of(list);
  auto points = points_of(list);
  auto points_once
    = [&points](const std::string& team) { return std::exchange(points[team], std::string{}); };
  for (auto& x : list.fixtures()) {
    if (played_only && !x.has_score())
      continue;
    const auto& score = x.score();
    auto goals = [&x](uint32_t number) { return x.has_score() ? std::to_string(number) : ""; };
    const bool shootout = score.shootout_home() > 0 || score.shootout_away() > 0;
    auto penalties
      = [shootout](uint32_t number) { return shootout ? std::to_string(number) : std::string{}; };
    rows.push_back({std::to_string(x.number()),
                    x.round(),
                    x.date(),
                    x.time(),
                    x.home(),
                    names[x.home()],
                    x.away(),
                    names[x.away()],
                    goals(score.home()),
                    goals(score.away()),
                    award_name(score.award()),
                    penalties(score.shootout_home()),
                    penalties(score.shootout_away()),
                    x.play_off() ? "true" : "false",
                    state_of(list, x),
                    x.ground(),
                    x.reason(),
                    points_once(x.home()),
                    points_once(x.away()),
                    rows.empty() ? rules_cell(list) : ""});
  }
  return rows;
}

// -- calendars ------------------------------------------------------------------------------------

/// "2022-08-05" as "20220805"; empty when it is none.
std::string digits_of(const std::string& text) {
  std::string out;
  std::ranges::copy_if(text, std::back_inserter(out), [](char c) { return c >= '0' && c <= '9'; });
  return out;
}

std::string utc_text(int64_t ms) {
  auto seconds = std::chrono::floor<std::chrono::seconds>(
    std::chrono::sys_time<std::chrono::milliseconds>{std::chrono::milliseconds{ms}});
  auto day = std::chrono::floor<std::chrono::days>(seconds);
  const std::chrono::year_month_day date{day};
  const std::chrono::hh_mm_ss time{seconds - day};
  char text[32];
  std::snprintf(text, sizeof text, "%04d%02u%02uT%02d%02d%02dZ", static_cast<int>(date.year()),
                static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                static_cast<int>(time.hours().count()), static_cast<int>(time.minutes().count()),
                static_cast<int>(time.seconds().count()));
  return text;
}

/// A postponed match keeps the day that it had: whoever has it in a calendar reads there that it is
/// not played.
const std::string& day_of(const Fixture& x) {
  return x.state() == POSTPONED ? x.postponed_from() : x.date();
}

/// An instant where the league's time zone is known, else what the clocks at the ground show.
std::string begin_of(const Fixture& x, const std::string& time_zone) {
  constexpr size_t hour_and_minute = 4;
  if (auto instant = nodes::kick_off_ms(x, time_zone))
    return calendar_line("DTSTART:" + utc_text(*instant)) + calendar_line("DURATION:PT2H");
  auto date = digits_of(day_of(x));
  auto time = digits_of(x.time());
  if (time.size() != hour_and_minute)
    return calendar_line("DTSTART;VALUE=DATE:" + date);
  return calendar_line("DTSTART:" + date + 'T' + time + "00") + calendar_line("DURATION:PT2H");
}

/// Where a match is: at the ground that it was given, or at that of its hosts.
std::string place_of(const Fixture& x, const std::map<std::string, std::string>& grounds) {
  auto own = grounds.find(x.home());
  return x.ground().empty() && own != grounds.end() ? own->second : x.ground();
}

std::string event_of(const FixtureList& list, const Fixture& x,
                     const std::map<std::string, std::string>& names,
                     const std::map<std::string, std::string>& grounds, const std::string& stamp) {
  auto name = [&names](const std::string& team) {
    auto at = names.find(team);
    return at == names.end() || at->second.empty() ? team : at->second;
  };
  auto summary = name(x.home()) + " – " + name(x.away());
  if (x.has_score())
    summary += ' ' + actors::score_text(x.score());
  const auto is_off = x.state() == POSTPONED || x.state() == VOID;
  if (is_off || x.state() == ABANDONED)
    summary += x.state() == VOID ? " (not played)" : " (" + state_name(x.state()) + ')';
  auto about = list.league_name().empty() ? list.league() : list.league_name();
  const auto place = place_of(x, grounds);
  // A match without a time takes up nobody's whole day, and one that is off no time at all.
  const auto is_free = is_off || x.time().empty();
  return calendar_line("BEGIN:VEVENT")
         + calendar_line("UID:" + list.league() + '/' + list.season() + '/'
                         + std::to_string(x.number()) + "@touchline")
         + calendar_line("DTSTAMP:" + stamp)
         + calendar_line("SEQUENCE:" + std::to_string(x.revision()))
         + begin_of(x, list.rules().time_zone()) + (is_off ? calendar_line("STATUS:CANCELLED") : "")
         + (is_free ? calendar_line("TRANSP:TRANSPARENT") : "")
         + calendar_line("SUMMARY:" + calendar_text(summary))
         + (place.empty() ? "" : calendar_line("LOCATION:" + calendar_text(place)))
         + calendar_line("DESCRIPTION:"
                         + calendar_text(x.round().empty() ? about : about + ", " + x.round()))
         + calendar_line("END:VEVENT");
}

// -- what is accepted -----------------------------------------------------------------------------

/// The part of a text up to a mark, which is taken off it.
std::string_view take(std::string_view& text, char mark) {
  auto out = text.substr(0, text.find(mark));
  text.remove_prefix(std::min(out.size() + 1, text.size()));
  return league::trimmed(out);
}

/// The weight of one range of types: 1 without one.
double weight_of(std::string_view parameters) {
  while (!parameters.empty()) {
    auto part = take(parameters, ';');
    if (!part.starts_with("q="))
      continue;
    part.remove_prefix(2);
    double out = 0;
    auto [end, failed] = std::from_chars(part.data(), part.data() + part.size(), out);
    return failed == std::errc{} ? out : 0;
  }
  return 1;
}

} // namespace

std::string table_csv(const LeagueTable& table, const std::optional<league::csv_style>& style) {
  return csv_for({table_columns(), table_rows(table)}, style);
}

std::string table_workbook(const LeagueTable& table) {
  return workbook_of("Table", {table_columns(), table_rows(table)});
}

std::string fixtures_csv(const FixtureList& list, bool played_only,
                         const std::optional<league::csv_style>& style) {
  return csv_for({fixture_columns(), fixture_rows(list, played_only)}, style);
}

std::string fixtures_workbook(const FixtureList& list) {
  return workbook_of("Matches", {fixture_columns(), fixture_rows(list, false)});
}

std::optional<std::string> season_calendar(const FixtureList& list, const std::string& team,
                                           int64_t stamp_ms,
                                           const std::map<std::string, std::string>& grounds) {
  auto names = names_of(list);
  auto stamp = utc_text(stamp_ms);
  auto title = !team.empty() && names[team].empty() ? team : names[team];
  if (team.empty())
    title = list.league_name().empty() ? list.league() : list.league_name();
  title += ' ' + list.season();
  const auto& zone = list.rules().time_zone();
  // Programs that subscribe look again after an hour (RFC 7986, 5.7; Outlook has a name of its
  // own).
  auto out = calendar_line("BEGIN:VCALENDAR") + calendar_line("VERSION:2.0")
             + calendar_line("PRODID:-//Touchline//EN") + calendar_line("CALSCALE:GREGORIAN")
             + calendar_line("REFRESH-INTERVAL;VALUE=DURATION:PT1H")
             + calendar_line("X-PUBLISHED-TTL:PT1H") + calendar_line("NAME:" + calendar_text(title))
             + calendar_line("X-WR-CALNAME:" + calendar_text(title))
             + (zone.empty() ? "" : calendar_line("X-WR-TIMEZONE:" + calendar_text(zone)));
  constexpr size_t date_digits = 8;
  bool found = false;
  for (auto& x : list.fixtures()) {
    const bool is_meant = team.empty() || x.home() == team || x.away() == team;
    if (!is_meant || digits_of(day_of(x)).size() != date_digits)
      continue;
    found = true;
    out += event_of(list, x, names, grounds, stamp);
  }
  if (!found)
    return std::nullopt;
  return out + calendar_line("END:VCALENDAR");
}

std::string calendar_text(std::string_view text) {
  std::string out;
  for (auto c : text) {
    if (c == '\\' || c == ';' || c == ',')
      out += '\\';
    if (c == '\n')
      out += "\\n";
    else if (static_cast<unsigned char>(c) >= ' ' || c == '\t')
      out += c;
  }
  return out;
}

std::string calendar_line(std::string_view line) {
  constexpr size_t longest = 75;
  std::string out;
  // Every part but the first begins with a space.
  for (auto room = longest; line.size() > room; room = longest - 1) {
    auto cut = room;
    auto is_within
      = [&line](size_t at) { return (static_cast<unsigned char>(line[at]) & 0xc0U) == 0x80U; };
    while (cut > 0 && is_within(cut))
      --cut;
    // What is no UTF-8 is cut anywhere.
    if (cut == 0)
      cut = room;
    out.append(line.substr(0, cut)).append("\r\n ");
    line.remove_prefix(cut);
  }
  return out.append(line).append("\r\n");
}

bool prefers_csv(std::string_view accept) {
  double csv_quality = 0;
  double json_quality = 0;
  while (!accept.empty()) {
    auto range = take(accept, ',');
    auto type = take(range, ';');
    if (type == "text/csv")
      csv_quality = weight_of(range);
    else if (type == "application/json")
      json_quality = weight_of(range);
  }
  return csv_quality > json_quality;
}

} // namespace touchline::front
