#include "server/pages/table_html.hpp"

#include "server/pages/page_address.hpp"
#include "server/seasons/table_format.hpp"

#include <algorithm>
#include <functional>

namespace touchline::pages {

namespace {

struct table_column {
  /// The abbreviation and the whole name, with "|" between them.
  phrase names;
  std::string_view classes;
  std::string (*value)(const Standing&);
};

std::string signed_text(int64_t number) {
  if (number < 0)
    return "\u2212" + std::to_string(-number);
  return (number > 0 ? "+" : "") + std::to_string(number);
}

template <uint32_t (Standing::*Count)() const>
std::string count_text(const Standing& row) {
  return std::to_string((row.*Count)());
}

uint32_t plain_draws(const Standing& row) {
  return row.drawn() - row.shootouts_won() - row.shootouts_lost();
}

std::vector<table_column> columns_of(const LeagueTable& table) {
  const bool has_shoot_outs = table.points().shootout_win() > 0;
  std::vector<table_column> out{
    {phrase("page.column-played", "P|Played"), "n", count_text<&Standing::played>},
    {phrase("page.column-won", "W|Won"), "n", count_text<&Standing::won>}};
  if (has_shoot_outs) {
    out.push_back({phrase("page.column-shoot-outs-won", "PW|Won on penalties"), "n",
                   count_text<&Standing::shootouts_won>});
    out.push_back({phrase("page.column-shoot-outs-lost", "PL|Lost on penalties"), "n",
                   count_text<&Standing::shootouts_lost>});
  }
  if (!has_shoot_outs || std::ranges::any_of(table.rows(), plain_draws))
    out.push_back({phrase("page.column-drawn", "D|Drawn"), "n",
                   [](const Standing& x) { return std::to_string(plain_draws(x)); }});
  out.push_back({phrase("page.column-lost", "L|Lost"), "n", count_text<&Standing::lost>});
  out.push_back({phrase("page.column-goals-for", "GF|Goals for"), "n widest",
                 count_text<&Standing::goals_for>});
  out.push_back({phrase("page.column-goals-against", "GA|Goals against"), "n widest",
                 count_text<&Standing::goals_against>});
  out.push_back({phrase("page.column-difference", "GD|Goal difference"), "n", [](const Standing& x) {
                   return signed_text(int64_t{x.goals_for()} - x.goals_against());
                 }});
  if (!table.points().bonuses().empty())
    out.push_back({phrase("page.column-bonus", "BP|Bonus points"), "n",
                   count_text<&Standing::bonus_points>});
  out.push_back({phrase("page.column-points", "Pts|Points"), "n points", [](const Standing& x) {
                   return x.points() < 0 ? signed_text(x.points()) : std::to_string(x.points());
                 }});
  return out;
}

html column_heading(const std::string& names, std::string_view classes) {
  const auto bar = names.find('|');
  return element("th", {{"scope", "col"}, {"class", classes}},
                 {element("abbr", {{"title", names.substr(bar + 1)}}, {names.substr(0, bar)})});
}

html row_html(const LeagueTable& table, const Standing& row,
              const std::vector<table_column>& columns) {
  auto name = classed("span", "crest");
  name += classed("span", "team-name", {row.name(), row.adjustments().empty() ? "" : "*"});
  auto cells = classed("td", "place", {nodes::place_text(table, row)});
  cells += element("th", {{"scope", "row"}, {"class", "team"}},
                   {link(season_page(table, "team", row.team()), name)});
  for (const auto& column : columns)
    cells += classed("td", column.classes, {column.value(row)});
  return element("tr", {}, {cells});
}

html footnotes(const LeagueTable& table, const language& words) {
  html notes;
  for (const auto& row : table.rows())
    for (const auto& x : row.adjustments())
      notes += element(
        "li", {},
        {words.text_of(phrase("page.adjustment",
                              "* {team}: {points, plural, one {# point} other {# points}} "
                              "{deducted, select, true {deducted} other {awarded}}{has_reason, "
                              "select, true { ({reason})} other {}}",
                              {{"team", row.name()},
                               {"points", std::abs(x.points())},
                               {"deducted", x.points() < 0},
                               {"has_reason", !x.reason().empty()},
                               {"reason", x.reason()}}))});
  if (!table.note().empty())
    notes += element("li", {}, {words.text_of(phrase::restored(table.note(), table.phrase()))});
  return notes.empty() ? notes : classed("ul", "table-notes", {notes});
}

} // namespace

html table_html(const LeagueTable& table, const language& words) {
  const auto columns = columns_of(table);
  auto headings = column_heading(words.text_of(phrase("page.column-position", "#|Position")), "place");
  headings += element("th", {{"scope", "col"}, {"class", "team"}},
                      {words.text_of(phrase("page.column-team", "Team"))});
  for (const auto& column : columns)
    headings += column_heading(words.text_of(column.names), column.classes);
  const auto width = std::to_string(columns.size() + 2);
  html groups;
  for (auto at = table.rows().begin(); at != table.rows().end();) {
    const auto& group = at->group();
    html rows;
    if (!group.empty())
      rows += classed("tr", "table-section",
                      {element("th", {{"scope", "rowgroup"}, {"colspan", width}}, {group})});
    for (; at != table.rows().end() && at->group() == group; ++at)
      rows += row_html(table, *at, columns);
    groups += element("tbody", {}, {rows});
  }
  const bool is_crowded = table.points().shootout_win() > 0 || !table.points().bonuses().empty();
  auto out = classed("table", is_crowded ? "league-table crowded" : "league-table",
                     {element("thead", {}, {element("tr", {}, {headings})}), groups});
  out += footnotes(table, words);
  return out;
}

std::string table_summary(const LeagueTable& table) {
  std::vector<std::string> rows;
  for (const auto& x : table.rows())
    if (rows.size() < max_in_description)
      rows.push_back(std::to_string(x.position())
                       .append(". ")
                       .append(x.name())
                       .append(" ")
                       .append(std::to_string(x.points())));
  return dotted(rows);
}

} // namespace touchline::pages
