#include "server/site/pages/table_html.hpp"

#include "server/shared/formats/page_address.hpp"
#include "server/shared/formats/table_format.hpp"

#include <algorithm>
#include <cstdlib>

namespace touchline::pages {

namespace {

struct table_column {
  /// See `column_heading`.
  std::string_view name;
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
  std::vector<table_column> out{{"played", "n", count_text<&Standing::played>},
                                {"won", "n", count_text<&Standing::won>}};
  if (has_shoot_outs) {
    out.push_back({"shoot_outs_won", "n", count_text<&Standing::shootouts_won>});
    out.push_back({"shoot_outs_lost", "n", count_text<&Standing::shootouts_lost>});
  }
  if (!has_shoot_outs || std::ranges::any_of(table.rows(), plain_draws))
    out.push_back({"drawn", "n", [](const Standing& x) { return std::to_string(plain_draws(x)); }});
  out.push_back({"lost", "n", count_text<&Standing::lost>});
  out.push_back({"goals_for", "n widest", count_text<&Standing::goals_for>});
  out.push_back({"goals_against", "n widest", count_text<&Standing::goals_against>});
  out.push_back({"difference", "n", [](const Standing& x) {
                   return signed_text(int64_t{x.goals_for()} - x.goals_against());
                 }});
  if (!table.points().bonuses().empty())
    out.push_back({"bonus", "n", count_text<&Standing::bonus_points>});
  out.push_back({"points", "n points", [](const Standing& x) {
                   return x.points() < 0 ? signed_text(x.points()) : std::to_string(x.points());
                 }});
  return out;
}

html column_heading(std::string_view name, std::string_view classes, const language& words) {
  const auto letters = phrase(
    "page.column-letters",
    "{column, select, played {P} won {W} drawn {D} lost {L} shoot_outs_won {PW} shoot_outs_lost "
    "{PL} goals_for {GF} goals_against {GA} difference {GD} bonus {BP} other {Pts}}",
    {{"column", name}});
  const auto whole = phrase(
    "page.column-name",
    "{column, select, played {Played} won {Won} drawn {Drawn} lost {Lost} shoot_outs_won {Won on "
    "penalties} shoot_outs_lost {Lost on penalties} goals_for {Goals for} goals_against {Goals "
    "against} difference {Goal difference} bonus {Bonus points} points {Points} other {Position}}",
    {{"column", name}});
  const auto shown = name == "position" ? "#" : words.text_of(letters);
  return element("th", {{"scope", "col"}, {"class", classes}},
                 {element("abbr", {{"title", words.text_of(whole)}}, {shown})});
}

html row_html(const LeagueTable& table, const Standing& row,
              const std::vector<table_column>& columns) {
  const auto name
    = classed("span", "team-name", {row.name(), row.adjustments().empty() ? "" : "*"});
  auto cells = classed("td", "place", {server::place_text(table, row)});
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
  auto headings = column_heading("position", "place", words);
  headings += element("th", {{"scope", "col"}, {"class", "team"}},
                      {words.text_of(phrase("page.column-team", "Team"))});
  for (const auto& column : columns)
    headings += column_heading(column.name, column.classes, words);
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
