#include "league/files/table_layouts.hpp"

#include "league/file_text.hpp"
#include "league/files/column_guess.hpp"
#include "league/files/column_names.hpp"
#include "league/files/written_score.hpp"
#include "league/listed_words.hpp"
#include "league/team_names.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

namespace touchline::league {

namespace {

// ---- A grid ----

// "2-1[a]" has a footnote.
std::string_view without_footnote(std::string_view cell) {
  return trimmed(cell.substr(0, cell.find('[')));
}

bool has_goals(std::string_view cell) {
  const auto read = read_written_score(without_footnote(cell));
  return read && read->full_time;
}

// The rows of the teams, if their names stand in that column and nobody meets himself.
std::span<const table_row> grid_rows(std::span<const table_row> rows, std::size_t names) {
  std::set<std::string_view> teams;
  while (teams.size() < std::min(rows.size(), std::size_t{max_teams})) {
    const auto& row = rows[teams.size()];
    if (!is_valid_name(row.at(names)) || whole_number(row.at(names)) || has_goals(row.at(names))
        || row.cells.size() < names + 2 || !teams.insert(row.at(names)).second)
      break;
  }
  rows = rows.first(teams.size());
  std::size_t scores = 0;
  for (std::size_t host = 0; host < rows.size(); ++host)
    for (auto at = names + 1; at < rows[host].cells.size(); ++at) {
      const auto cell = rows[host].at(at);
      const auto guest = at - names - 1;
      if ((guest == host || guest >= rows.size()) && std::ranges::any_of(cell, is_digit))
        return {};
      scores += has_goals(cell) ? 1U : 0U;
    }
  constexpr std::size_t fewest_teams = 3;
  return rows.size() >= fewest_teams && scores >= rows.size() ? rows : std::span<const table_row>{};
}

// Whether the columns are in the order of the rows: each is called by its team's number, or begins
// as a word of its name does and is no other team.
bool has_teams_in_order(const table_row& headings, std::span<const table_row> rows,
                        std::size_t names) {
  auto end = headings.cells.size();
  while (end > 0 && headings.at(end - 1).empty())
    --end;
  if (end < rows.size() || end > names + 1 + rows.size())
    return false;
  for (std::size_t team = 0; team < rows.size(); ++team) {
    const auto heading = headings.at(end - rows.size() + team);
    const auto said = name_words(heading);
    const auto is_other = [&](const table_row& row) {
      return &row != &rows[team] && name_words(row.at(names)) == said;
    };
    const auto begins_alike = [&](const std::string& word) { return word[0] == said[0][0]; };
    if (said.empty() || std::ranges::any_of(rows, is_other)
        || (whole_number(heading) != static_cast<int>(team) + 1
            && std::ranges::none_of(name_words(rows[team].at(names)), begins_alike)))
      return false;
  }
  return true;
}

text_table matches_of_grid(std::span<const table_row> rows, std::size_t names, bool are_visitors) {
  text_table out{.rows = {{0, {"home", "away", "score"}}},
                 .note = phrase("file.grid",
                                "The table is treated as a results grid, with the home teams in "
                                "its rows and the away teams, in the same order, in its columns.")};
  if (are_visitors) {
    std::swap(out.rows[0].cells[0], out.rows[0].cells[1]);
    out.note
      = phrase("file.grid-transposed",
               "The table is treated as a results grid, with the away teams in its rows and the "
               "home teams in its columns. Each score gives the home team's goals first.");
  }
  for (const auto& host : rows)
    for (std::size_t guest = 0; guest < rows.size(); ++guest) {
      const auto cell = without_footnote(host.at(names + 1 + guest));
      const auto read = read_written_score(cell);
      // A match to come may have its day there.
      const auto is_result
        = read ? read->full_time || read->status != match_status::none
               : std::ranges::any_of(cell, is_digit) && !read_written_day(cell, 2000);
      if (is_result && &host != &rows[guest])
        out.rows.push_back(
          {host.number,
           {std::string{host.at(names)}, std::string{rows[guest].at(names)}, std::string{cell}}});
    }
  return out;
}

std::optional<text_table> read_grid(std::span<const table_row> rows) {
  for (std::size_t heading = 0; heading < std::min(rows.size(), max_heading_rows); ++heading)
    // The teams may be numbered.
    for (std::size_t names = 0; names < 2; ++names)
      if (const auto teams = grid_rows(rows.subspan(heading + 1), names);
          !teams.empty() && has_teams_in_order(rows[heading], teams, names)
          && find_columns(rows[heading]).size() <= 1)
        return matches_of_grid(teams, names, slug(rows[heading].at(names), "").starts_with("away"));
  return std::nullopt;
}

// ---- A row for each team ----

std::optional<std::size_t> place_called(const table_row& headings, std::string_view list) {
  const auto found
    = std::ranges::find_if(headings.cells, [&](auto& x) { return is_listed(list, x); });
  return found == headings.cells.end()
           ? std::nullopt
           : std::optional{static_cast<std::size_t>(found - headings.cells.begin())};
}

bool says_away(std::string_view cell) {
  return is_listed(" a away auswarts uit ", cell);
}

// The column that says in every row whether the team is at home.
std::optional<std::size_t> place_of_side(const table_row& headings,
                                         std::span<const table_row> rows) {
  for (std::size_t at = 0; at < headings.cells.size(); ++at) {
    const auto says_side = [at](const table_row& row) {
      return says_away(row.at(at)) || is_listed(" h home heim thuis n neutral ", row.at(at));
    };
    if (!rows.empty() && std::ranges::all_of(rows, says_side))
      return at;
  }
  return std::nullopt;
}

std::optional<text_table> read_team_rows(const table_row& headings,
                                         std::span<const table_row> rows) {
  const auto team = place_called(headings, " team club squad mannschaft verein ");
  const auto opponent = place_called(headings, " opponent opponents opposition opp gegner ");
  const auto scored = place_called(headings, " gf f for goals-for scored tore ");
  const auto conceded = place_called(headings, " ga a against goals-against conceded gegentore ");
  const auto side
    = team && opponent && scored && conceded ? place_of_side(headings, rows) : std::nullopt;
  if (!side)
    return std::nullopt;
  text_table out{.rows = {headings},
                 .note = phrase("file.row-per-team",
                                "The table seems to have one row per team for each match. "
                                "A match that is listed for both teams counts once.")};
  auto& names = out.rows.front().cells;
  // Whatever else looks like a result is from the team's side too.
  for (auto& name : names)
    if (const auto known = find_columns({0, {name}});
        known.contains(column::score) || known.contains(column::half_time))
      name += " of the team";
  names[*team] = "home";
  names[*opponent] = "away";
  names[*scored] = "home_goals";
  names[*conceded] = "away_goals";
  names[*side] = "side of the team";
  const auto columns = find_columns(out.rows.front());
  const auto day = columns.contains(column::date) ? columns.at(column::date) : *team;
  std::set<std::vector<std::string>> seen;
  for (auto row : rows) {
    auto& cells = row.cells;
    cells.resize(std::max(cells.size(), headings.cells.size()));
    if (says_away(cells[*side])) {
      std::swap(cells[*team], cells[*opponent]);
      std::swap(cells[*scored], cells[*conceded]);
    }
    if (seen.insert({cells[day], cells[*team], cells[*opponent], cells[*scored], cells[*conceded]})
          .second)
      out.rows.push_back(std::move(row));
  }
  return out;
}

} // namespace

std::optional<text_table> as_match_rows(const text_table& table) {
  const std::span rows{table.rows};
  for (std::size_t heading = 0; heading < std::min(rows.size(), max_heading_rows); ++heading)
    if (auto found = read_team_rows(rows[heading], rows.subspan(heading + 1)))
      return found;
  return read_grid(rows);
}

} // namespace touchline::league
