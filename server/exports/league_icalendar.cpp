#include "server/exports/league_icalendar.hpp"

#include "league/files/formats/calendar_file.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/values.hpp"
#include "server/exports/league_rows.hpp"
#include "server/shared/formats/kick_off.hpp"
#include "text/text_direction.hpp"

#include <algorithm>
#include <chrono>
#include <cstdio>

namespace touchline::server {

namespace {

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

/// The lines from which an import places a cup's match. Empty in a division.
std::string cup_lines_of(const Fixture& x) {
  const auto round = cup_round_of(x);
  if (round.empty())
    return {};
  const auto ruling = ruling_cell(x);
  return calendar_line(league::calendar_round_property + (':' + round))
         + (ruling.empty() ? "" : calendar_line(league::calendar_ruling_property + (':' + ruling)))
         + (is_void(x) ? calendar_line(league::calendar_void_property + std::string{":TRUE"}) : "");
}

/// An instant where the league's time zone is known, else what the clocks at the ground show.
std::string begin_of(const Fixture& x, const FixtureList& list) {
  constexpr size_t hour_and_minute = 4;
  const auto minutes = list.cup().format().tournament().match_minutes();
  const auto duration
    = calendar_line(minutes == 0 ? "DURATION:PT2H" : "DURATION:PT" + std::to_string(minutes) + 'M');
  if (auto instant = kick_off_ms(x, list.rules().time_zone()))
    return calendar_line("DTSTART:" + utc_text(*instant)) + duration;
  auto date = digits_of(day_of(x));
  auto time = digits_of(x.time());
  if (time.size() != hour_and_minute)
    return calendar_line("DTSTART;VALUE=DATE:" + date);
  return calendar_line("DTSTART:" + date + 'T' + time + "00") + duration;
}

std::string place_of(const Fixture& x, const calendar_part& part) {
  const auto ground = ground_of(x, part);
  auto place = venue_text(x, ground);
  const auto address = part.addresses.find(ground);
  if (address != part.addresses.end())
    place.append(", ").append(address->second);
  return place;
}

std::string event_of(const calendar_part& part, const Fixture& x,
                     const std::map<std::string, std::string>& names, bool is_for_team) {
  const auto& list = part.list;
  auto name = [&names](const std::string& team) {
    auto at = names.find(team);
    return at == names.end() || at->second.empty() ? team : isolated(at->second);
  };
  auto summary = name(x.home()) + " – " + name(x.away());
  if (x.has_score())
    summary += ' ' + score_text(x.score());
  const auto is_off = x.state() == POSTPONED || is_void(x);
  if (is_off || x.state() == ABANDONED)
    summary += x.state() == VOID ? " (not played)" : " (" + fixture_state_name(x.state()) + ')';
  auto about = list.league_name().empty() ? list.league() : isolated(list.league_name());
  if (x.decider())
    about += " (a decider, which does not count in the table)";
  if (!x.round().empty())
    about.append(", ").append(x.round());
  if (is_for_team && list.rules().cup())
    summary.append(" (").append(about).append(")");
  const auto place = place_of(x, part);
  // A match without a time takes up nobody's whole day, and one that is off no time at all.
  const auto is_free = is_off || x.time().empty();
  return calendar_line("BEGIN:VEVENT")
         + calendar_line("UID:" + list.league() + '/' + list.season() + '/'
                         + std::to_string(x.number()) + "@touchline")
         + calendar_line("DTSTAMP:" + utc_text(part.stamp_ms))
         + calendar_line("SEQUENCE:" + std::to_string(x.revision())) + begin_of(x, list)
         + (is_off ? calendar_line("STATUS:CANCELLED") : "")
         + (is_free ? calendar_line("TRANSP:TRANSPARENT") : "") + cup_lines_of(x)
         + calendar_line("SUMMARY:" + calendar_text(summary))
         + (place.empty() ? "" : calendar_line("LOCATION:" + calendar_text(place)))
         + calendar_line("DESCRIPTION:" + calendar_text(about)) + calendar_line("END:VEVENT");
}

std::string events_of(const calendar_part& part, const std::string& team) {
  constexpr size_t date_digits = 8;
  const auto names = team_names_of(part.list);
  std::string out;
  for (const auto& x : part.list.fixtures())
    if ((team.empty() || x.home() == team || x.away() == team)
        && digits_of(day_of(x)).size() == date_digits)
      out += event_of(part, x, names, !team.empty());
  return out;
}

std::string calendar_head(const std::string& title, const std::string& zone) {
  // Programs that subscribe look again after an hour (RFC 7986, 5.7; Outlook has a name of its
  // own).
  return calendar_line("BEGIN:VCALENDAR") + calendar_line("VERSION:2.0")
         + calendar_line("PRODID:-//Touchline//EN") + calendar_line("CALSCALE:GREGORIAN")
         + calendar_line("REFRESH-INTERVAL;VALUE=DURATION:PT1H")
         + calendar_line("X-PUBLISHED-TTL:PT1H") + calendar_line("NAME:" + calendar_text(title))
         + calendar_line("X-WR-CALNAME:" + calendar_text(title))
         + (zone.empty() ? "" : calendar_line("X-WR-TIMEZONE:" + calendar_text(zone)));
}

} // namespace

std::string ground_of(const Fixture& match, const calendar_part& part) {
  const auto home = part.grounds.find(match.home());
  // A tournament is not played at its teams' grounds.
  const bool has_home = home != part.grounds.end() && !part.list.cup().format().has_tournament();
  return match.ground().empty() && has_home ? home->second : match.ground();
}

std::string empty_calendar(const std::string& title) {
  return calendar_head(title, {}) + calendar_line("END:VCALENDAR");
}

std::optional<std::string> season_calendar(const FixtureList& list, const std::string& team,
                                           int64_t stamp_ms,
                                           const std::map<std::string, std::string>& grounds) {
  return season_calendar({{list, stamp_ms, grounds}}, team);
}

std::optional<std::string> season_calendar(const std::vector<calendar_part>& parts,
                                           const std::string& team) {
  if (parts.empty())
    return std::nullopt;
  std::string events;
  for (const auto& part : parts)
    events += events_of(part, team);
  const auto& list = parts.front().list;
  // Without dates, the calendar is empty. After an error, subscribers would keep their old events.
  if (events.empty() && !team.empty()
      && std::ranges::count(list.teams(), team, &TeamRef::team) == 0)
    return std::nullopt;
  auto names = team_names_of(list);
  auto title = !team.empty() && names[team].empty() ? team : names[team];
  if (team.empty())
    title = list.league_name().empty() ? list.league() : list.league_name();
  title = isolated(title) + ' ' + list.season();
  auto out = calendar_head(title, list.rules().time_zone());
  if (team.empty() && list.has_cup())
    out += calendar_line(league::calendar_cup_property + (':' + calendar_text(rules_cell(list))));
  return out + events + calendar_line("END:VCALENDAR");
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

} // namespace touchline::server
