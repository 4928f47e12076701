#include "league/files/formats/calendar_file.hpp"

#include "league/files/dates/time_zones.hpp"
#include "league/files/file_errors.hpp"
#include "league/files/file_text.hpp"
#include "league/files/formats/event_titles.hpp"
#include "league/files/seasons/round_label.hpp"
#include "league/files/tables/column_guess.hpp"
#include "league/files/tables/column_names.hpp"
#include "league/files/tables/section_heading.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace touchline::league {

namespace {

// The first of the signs that is not within quotes.
std::size_t find_unquoted(std::string_view line, std::string_view signs) {
  std::size_t at = 0;
  for (auto is_quoted = false;
       at < line.size() && (is_quoted || signs.find(line[at]) == std::string_view::npos); ++at)
    is_quoted = is_quoted != (line[at] == '"');
  return at;
}

// Outlook does not always quote the colon of "TZID=(UTC+01:00) Berlin", but a start has none.
std::size_t value_begin(std::string_view line) {
  return line.starts_with("DTSTART") ? line.rfind(':') : find_unquoted(line, ":");
}

std::string property_value(std::string_view line, char line_end) {
  std::string out;
  for (auto at = value_begin(line) + 1; at < line.size(); ++at) {
    const auto is_escaped = line[at] == '\\' && at + 1 < line.size();
    const auto c = line[is_escaped ? ++at : at];
    out += is_escaped && (c == 'n' || c == 'N') ? line_end : c;
  }
  return std::string{trimmed(out)};
}

std::string zone_parameter(std::string_view line) {
  constexpr std::string_view name = ";TZID=";
  line = line.substr(0, value_begin(line));
  const auto at = line.find(name);
  line = at == std::string_view::npos ? std::string_view{} : line.substr(at + name.size());
  std::string zone{line.substr(0, find_unquoted(line, ";"))};
  std::erase(zone, '"');
  return zone;
}

// The calendar itself, or one of its events.
struct calendar_entry {
  std::size_t line = 0;
  std::map<std::string, std::string> properties{};
  std::optional<typed_match> match{};
  std::string competition{};
};

// The first entry is the calendar.
std::vector<calendar_entry> entries_of(std::string_view text) {
  std::vector<calendar_entry> entries(1);
  std::size_t depth = 0; // within an event; its alarms have titles too
  for (std::size_t number = 1; !text.empty(); ++number) {
    const auto line = take_line(text);
    const std::string name{line.substr(0, line.find_first_of(";:"))};
    if (line.starts_with("BEGIN:VEVENT")) {
      entries.push_back({number});
      depth = 1;
    } else if (depth > 0 && (name == "BEGIN" || name == "END")) {
      depth = name == "END" ? depth - 1 : depth + 1;
    } else if (depth <= 1) {
      auto& properties = (depth == 0 ? entries.front() : entries.back()).properties;
      properties[name] = property_value(line, name == "DESCRIPTION" ? '\n' : ' ');
      if (name == "DTSTART")
        properties["TZID"] = zone_parameter(line);
    }
  }
  return entries;
}

bool is_recurring(calendar_entry& event) {
  const auto& rule = event.properties["RRULE"];
  return event.properties.contains("RDATE")
         || (!rule.empty() && std::ranges::count(pieces_of(rule, ";"), "COUNT=1") == 0);
}

// The cells of an event's date and time zone. `calendar_zone` is the zone in which the calendar
// shows times that it stores in UTC.
std::pair<std::string, std::string> start_of(calendar_entry& event,
                                             const std::string& calendar_zone) {
  constexpr std::size_t hour = 9;
  constexpr std::size_t minute = 11;
  const auto& start = event.properties["DTSTART"];
  // Cutting by bytes would split any character that is not ASCII.
  if (start.size() < minute + 2
      || std::ranges::any_of(start.substr(0, minute + 2), [](unsigned char c) { return c > 0x7f; }))
    return {start, {}};
  auto time
    = start.substr(0, hour - 1) + ' ' + start.substr(hour, 2) + ':' + start.substr(minute, 2);
  const auto& written = event.properties["TZID"];
  const auto zone = start.ends_with('Z') ? "UTC" : iana_time_zone(written);
  if (zone == "UTC")
    return {time + 'Z', calendar_zone == "UTC" ? "" : calendar_zone};
  return {std::move(time), zone.empty() ? written : zone};
}

// Reads the lines "Competition: Vale Cup", "Result: 2-1" and "Result: Ash 2-1 Bay".
void read_description(calendar_entry& event, typed_match& match) {
  for (const auto line : pieces_of(event.properties["DESCRIPTION"], "\n")) {
    const auto colon = line.find(": ");
    if (colon == std::string_view::npos)
      continue;
    const auto value = trimmed(line.substr(colon + 1));
    const auto label = find_columns({0, {std::string{line.substr(0, colon)}}});
    if (label.contains(column::league))
      event.competition = value;
    if (!label.contains(column::score) || !match.score.empty()
        || value.find("://") != std::string_view::npos)
      continue;
    const auto named = read_typed_match(value);
    if (named && std::minmax(named->home, named->away) == std::minmax(match.home, match.away)) {
      match.score = named->score;
      match.is_away_first = named->home == match.away;
    } else if (std::ranges::any_of(value, is_digit)) {
      match.score = value;
    }
  }
}

void add_event(calendar_entry& event, typed_match& match, const std::string& calendar_zone,
               text_table& to) {
  auto& properties = event.properties;
  event.competition = read_section_heading(match.label, 0).round.empty() ? match.label : "";
  read_description(event, match);
  if (properties["STATUS"] == "CANCELLED" && match.score.empty())
    match.score = "postponed";
  if (properties.contains(calendar_void_property))
    match.score = "void";
  auto [date, zone] = start_of(event, calendar_zone);
  to.rows.push_back({event.line,
                     {std::move(date), match.home, match.away, match.score, properties["LOCATION"],
                      std::move(zone)}});
}

void add_heading(column what, const char* heading, text_table& table) {
  table.columns.emplace(what, table.columns.size());
  table.rows.front().cells.emplace_back(heading);
}

// Adds the columns that only some calendars need. `events` are those of the rows.
void add_details(std::span<calendar_entry* const> events, const std::string& cup,
                 text_table& table) {
  const auto add = [&](column what, const char* heading, const auto& cell_of) {
    add_heading(what, heading, table);
    for (std::size_t i = 0; i < events.size(); ++i)
      table.rows[i + 1].cells.emplace_back(cell_of(*events[i]));
  };
  if (!cup.empty()) {
    add(column::cup_round, "cup_round",
        [](auto& x) { return x.properties[calendar_round_property]; });
    add(column::ruling, "ruling", [](auto& x) { return x.properties[calendar_ruling_property]; });
    add(column::season_rules, "season_rules",
        [&](auto& x) { return &x == events.front() ? cup : ""; });
  }
  const auto is_away = [](const calendar_entry& x) { return x.match && x.match->is_away_first; };
  if (std::ranges::any_of(events, [&](auto* x) { return is_away(*x); }))
    add(column::side, "home_or_away", [&](auto& x) { return is_away(x) ? "away" : "home"; });
  std::set<std::string_view> competitions;
  for (const auto* event : events)
    competitions.insert(event->competition);
  // Labels that hardly repeat include the round.
  if (competitions.size() > 1 && 2 * competitions.size() <= events.size())
    add(column::league, "competition", [](auto& x) { return x.competition; });
  // The description is shown and checked, but free text is too unreliable to be read.
  table.rows.front().cells.emplace_back("description");
  for (std::size_t i = 0; i < events.size(); ++i) {
    auto& text = table.rows[i + 1].cells.emplace_back(repeated_cell(
      std::string{trimmed(events[i]->match->label + ' ' + events[i]->properties["DESCRIPTION"])}));
    std::ranges::replace(text, '\n', ' ');
  }
}

text_table calendar_headings() {
  text_table table{.rows = {{}}, .unit = "line"};
  for (const auto& [what, heading] : {std::pair{column::date, "date"},
                                      {column::home, "home"},
                                      {column::away, "away"},
                                      {column::score, "score"},
                                      {column::ground, "ground"},
                                      {column::time_zone, "tzid"}})
    add_heading(what, heading, table);
  return table;
}

} // namespace

bool is_calendar(std::string_view text) noexcept {
  return trimmed(text).starts_with("BEGIN:VCALENDAR");
}

std::string unfold_calendar(std::string_view bytes) {
  constexpr std::size_t beginning = 64;
  if (bytes.substr(0, beginning).find("BEGIN:VCALENDAR") == std::string_view::npos)
    return std::string{bytes};
  std::string out;
  for (std::size_t lines = 0; !bytes.empty(); ++lines) {
    auto line = take_line(bytes);
    line = line.substr(0, line.find_last_not_of('\r') + 1);
    if (lines > 0 && (line.starts_with(' ') || line.starts_with('\t')))
      line.remove_prefix(1);
    else
      out.append(std::exchange(lines, 0), '\n');
    out += line;
  }
  return out;
}

text_table read_calendar(std::string_view text, const std::string& own_team) {
  // A calendar in UTF-16 can only be unfolded once it is decoded.
  auto entries = entries_of(unfold_calendar(text));
  auto& calendar = entries.front().properties;
  const auto events = std::span{entries}.subspan(1);
  const auto zone = iana_time_zone(calendar["X-WR-TIMEZONE"]);
  auto table = calendar_headings();
  std::vector<std::string> titles;
  for (auto& event : events)
    titles.push_back(event.properties["SUMMARY"]);
  auto matches
    = read_event_titles(std::move(titles), own_team.empty() ? calendar["X-WR-CALNAME"] : own_team);
  for (std::size_t i = 0; i < events.size(); ++i)
    events[i].match = std::move(matches[i]);
  const auto has_only_dashes
    = std::ranges::all_of(events, [](auto& x) { return !x.match || x.match->has_dash; });
  std::set<std::string> teams;
  for (const auto& x : events)
    if (x.match && !x.match->is_plain())
      teams.insert({x.match->home, x.match->away});
  const auto is_match = [&](calendar_entry& x) {
    return x.match
           && (!x.match->is_plain()
               || (!is_recurring(x)
                   && (has_only_dashes
                       || (teams.contains(x.match->home) && teams.contains(x.match->away)))));
  };
  std::vector<calendar_entry*> added;
  std::vector<table_row> unread;
  for (auto& event : events) {
    const file_place place{.line = event.line};
    if (auto [date, own_zone] = start_of(event, zone); !is_match(event))
      unread.emplace_back(unread_row(event.line, event.properties["SUMMARY"])).cells
        = {std::move(date), "", "", "", event.properties["LOCATION"], std::move(own_zone)};
    else if (is_recurring(event))
      table.faults.push_back(
        row_fault(import_code::bad_date, place, 0,
                  phrase("file.recurring-event",
                         "The event repeats. Enter each match as a separate event.")));
    else
      add_event(*added.emplace_back(&event), *event.match, zone, table);
  }
  add_details(added, calendar[calendar_cup_property], table);
  std::ranges::move(unread, std::back_inserter(table.rows));
  std::ranges::stable_sort(table.rows, {}, &table_row::number);
  return table;
}

} // namespace touchline::league
