// The weekly summary.
#include "actors/league/calendar.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/mail/fixture_sections.hpp"
#include "server/shared/email/match_text.hpp"
#include "server/shared/formats/table_format.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace touchline::mail {

namespace {

email_section table_section(const LeagueTable& table) {
  email_section out{.paragraphs = {phrase("email.table", "Table:")}, .has_bullets = false};
  for (auto& row : table.rows()) {
    // A shared position is written "3=".
    const auto position = server::place_text(table, row);
    out.lines.push_back(
      phrase("email.table-row",
             "{position} {team}, {points, plural, one {# point} other {# points}} "
             "from {played, plural, one {# match} other {# matches}}",
             {{"position", position.ends_with('=') ? position : position + '.'},
              {"team", row.name()},
              {"points", row.points()},
              {"played", row.played()}}));
  }
  return out;
}

bool plays_here(const AccountDetails& who, const FixtureList& list) {
  return who.role() != TEAM_OWNER || std::ranges::any_of(list.teams(), [&who](const TeamRef& x) {
           return std::ranges::find(who.teams(), x.team()) != who.teams().end();
         });
}

/// A postponed match is listed under the date on which it was to be played.
const std::string& listed_date(const Fixture& match) {
  return match.date().empty() ? match.postponed_from() : match.date();
}

/// By day and time: a match that was moved keeps its number.
std::vector<const Fixture*> by_date(const FixtureList& list) {
  std::vector<const Fixture*> out;
  for (auto& x : list.fixtures())
    out.push_back(&x);
  std::ranges::stable_sort(out, {}, [](const Fixture* x) { return listed_date(*x) + x->time(); });
  return out;
}

/// A line for each match from one date up to, but not including, another.
std::vector<phrase> week_lines(league_news& news, const FixtureList& list, const std::string& from,
                               const std::string& to, bool is_past) {
  std::vector<phrase> lines;
  for (const auto* x : by_date(list)) {
    if (listed_date(*x) < from || listed_date(*x) >= to)
      continue;
    auto outcome = result_text(*x, list.rules());
    if (outcome.empty())
      outcome = is_past ? phrase("email.no-result-yet", "no result yet")
                        : slot_text(*x, news.venue(list.league(), *x));
    lines.push_back(match_line(match_text(news, list, *x), outcome));
  }
  return lines;
}

} // namespace

std::vector<email_section> weekly_sections(league_news& news, const AccountDetails& to,
                                           const std::string& pyramid, const MailLetter& week) {
  std::vector<email_section> out;
  const auto end = actors::parse_date(week.to());
  if (!end)
    return out;
  const auto today = actors::to_text(
    std::chrono::year_month_day{std::chrono::sys_days{*end} - std::chrono::weeks{1}});
  for (const auto& season : news.seasons_of(pyramid)) {
    const auto* list = news.fixtures(season);
    if (!list || !plays_here(to, *list))
      continue;
    auto played = week_lines(news, *list, week.from(), today, true);
    auto next = week_lines(news, *list, today, week.to(), false);
    if (played.empty() && next.empty())
      continue;
    const auto lead = played.empty()
                        ? phrase("email.no-results", "There were no results last week.")
                        : phrase("email.last-week", "Last week's results:");
    out.push_back({list->league_name(), {lead}, std::move(played)});
    if (!next.empty())
      out.push_back({{}, {phrase("email.this-week", "This week's matches:")}, std::move(next)});
    const auto* table = list->rules().cup() ? nullptr : news.table(season);
    if (table)
      out.push_back(table_section(*table));
    out.back().link = {phrase("email.view-competition", "View {competition}",
                              {{"competition", list->league_name()}}),
                       season_path(season, table ? "table" : "fixtures")};
  }
  return out;
}

} // namespace touchline::mail
