#include "league/files/table_layouts.hpp"

#include "league/file_text.hpp"
#include "league/files/column_names.hpp"
#include "league/files/written_day.hpp"
#include "league/files/written_score.hpp"
#include "league/team_names.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

namespace touchline::league {

namespace {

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
               : std::ranges::any_of(cell, is_digit) && !read_written_day(cell, placeholder_year);
      if (is_result && &host != &rows[guest])
        out.rows.push_back(
          {host.number,
           {std::string{host.at(names)}, std::string{rows[guest].at(names)}, std::string{cell}}});
    }
  return out;
}

} // namespace

std::optional<text_table> read_grid(const text_table& table) {
  const std::span rows{table.rows};
  for (std::size_t heading = 0; heading < std::min(rows.size(), max_heading_rows); ++heading)
    // The teams may be numbered.
    for (std::size_t names = 0; names < 2; ++names)
      if (const auto teams = grid_rows(rows.subspan(heading + 1), names);
          !teams.empty() && has_teams_in_order(rows[heading], teams, names)
          && find_columns(rows[heading]).size() <= 1) {
        auto out
          = matches_of_grid(teams, names, slug(rows[heading].at(names), "").starts_with("away"));
        out.sheet = table.sheet;
        out.is_hidden = table.is_hidden;
        out.notes = table.notes;
        out.columns = {{column::home, 0}, {column::away, 1}, {column::score, 2}};
        if (out.rows[0].cells[0] != "home")
          std::swap(out.columns[column::home], out.columns[column::away]);
        const auto reason = phrase("file.skip-grid-row", "The row has no result of the grid.");
        for (const auto& row : rows)
          out.skipped.emplace_back(table.place_of(row), reason);
        return out;
      }
  return std::nullopt;
}

} // namespace touchline::league
