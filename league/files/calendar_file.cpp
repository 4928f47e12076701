#include "league/files/calendar_file.hpp"

#include "league/file_text.hpp"
#include "league/files/match_lines.hpp"
#include "league/listed_words.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace touchline::league {

namespace {

// A line that begins with a space goes on the one before.
std::string take_unfolded(std::string_view& text, std::size_t& lines) {
  std::string out;
  for (auto is_first = true; !text.empty(); is_first = false, ++lines) {
    if (!is_first && text.front() != ' ' && text.front() != '\t')
      break;
    out += take_line(text).substr(is_first ? 0 : 1);
  }
  return out;
}

// What follows the first colon outside of quotes, without its escapes.
std::string property_value(std::string_view line) {
  std::size_t at = 0;
  for (auto is_quoted = false; at < line.size() && (is_quoted || line[at] != ':'); ++at)
    is_quoted = is_quoted != (line[at] == '"');
  std::string out;
  for (++at; at < line.size(); ++at) {
    const auto is_escaped = line[at] == '\\' && at + 1 < line.size();
    const auto c = line[is_escaped ? ++at : at];
    out += is_escaped && (c == 'n' || c == 'N') ? ' ' : c;
  }
  return out;
}

// 20260905T140000Z as 20260905 14:00Z. A time with a zone's name is that of the ground.
std::string day_of_start(const std::string& start) {
  constexpr std::size_t hour = 9;
  constexpr std::size_t minute = 11;
  if (start.size() < minute + 2)
    return start;
  return start.substr(0, hour - 1) + ' ' + start.substr(hour, 2) + ':' + start.substr(minute, 2)
         + (start.ends_with('Z') ? "Z" : "");
}

struct calendar_event {
  std::size_t line = 0;
  std::map<std::string, std::string> properties;
  std::optional<typed_match> match;
};

std::optional<typed_match> match_of_title(std::string_view title) {
  constexpr std::string_view not_played = " (not played)";
  auto match = read_typed_match(title);
  if (match && match->away.ends_with(not_played))
    match->away.resize(match->away.size() - not_played.size());
  return match;
}

std::vector<calendar_event> events_of(std::string_view text) {
  std::vector<calendar_event> events;
  std::size_t depth = 0; // within an event; its alarms have titles too
  for (std::size_t lines = 0; !text.empty();) {
    const auto line = take_unfolded(text, lines);
    const auto name = line.substr(0, line.find_first_of(";:"));
    if (depth == 0 && line.starts_with("BEGIN:VEVENT")) {
      events.emplace_back().line = lines;
      depth = 1;
    } else if (depth > 0 && name == "BEGIN") {
      ++depth;
    } else if (depth > 0 && name == "END") {
      if (--depth == 0)
        events.back().match = match_of_title(events.back().properties["SUMMARY"]);
    } else if (depth == 1) {
      events.back().properties[name] = property_value(line);
    }
  }
  return events;
}

std::string cup_of_calendar(std::string_view text) {
  for (std::size_t lines = 0; !text.empty();)
    if (const auto line = take_unfolded(text, lines); line.starts_with(calendar_cup_property))
      return property_value(line);
  return {};
}

void add_event(calendar_event& from, text_table& to) {
  auto& [line, event, match] = from;
  match->day = day_of_start(event["DTSTART"]);
  match->time.clear();
  if (event["STATUS"] == "CANCELLED" && match->score.empty())
    match->score = "postponed";
  if (event.contains(calendar_void_property))
    match->score = "void";
  to.rows.push_back(row_of(line, *match, event["LOCATION"]));
  if (to.rows.front().cells.size() > to.rows.back().cells.size())
    to.rows.back().cells.push_back(event[calendar_round_property]);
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

text_table read_calendar(std::string_view text) {
  text_table table{.rows = {typed_headings()}, .unit = "line"};
  if (auto cup = cup_of_calendar(text); !cup.empty()) {
    auto& headings = table.rows.front().cells;
    headings.insert(headings.end(), {"cup_round", "season_rules"});
    table_row rules{0, std::vector<std::string>(headings.size())};
    rules.cells.back() = std::move(cup);
    table.rows.push_back(std::move(rules));
  }
  auto events = events_of(text);
  const auto has_only_dashes
    = std::ranges::all_of(events, [](auto& x) { return !x.match || x.match->has_dash; });
  for (auto& event : events)
    if (event.match && (has_only_dashes || !event.match->is_plain()))
      add_event(event, table);
    else
      table.unread.push_back(event.line);
  return table;
}

} // namespace touchline::league
