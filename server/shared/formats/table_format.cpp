#include "server/shared/formats/table_format.hpp"

#include "league/files/season_label.hpp"
#include "league/rules/rules.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <array>

#include <nlohmann/json.hpp>

namespace touchline::server {

namespace {

using json = nlohmann::ordered_json;

int64_t goal_difference(const Standing& x) {
  return int64_t{x.goals_for()} - x.goals_against();
}

// -- text -----------------------------------------------------------------------------------------

std::string left(const std::string& text, size_t width) {
  auto length = count_code_points(text).value_or(text.size());
  return text + std::string(width - std::min(width, length), ' ');
}

std::string right(const std::string& text, size_t width) {
  return std::string(width - std::min(width, text.size()), ' ') + text;
}

/// Why the points are not what wins, draws and defeats add up to; empty if they are.
std::string extras_of(const Standing& x) {
  std::string out;
  if (x.shootouts_won() + x.shootouts_lost() > 0)
    out = "shoot-outs won " + std::to_string(x.shootouts_won()) + ", lost "
          + std::to_string(x.shootouts_lost());
  if (x.bonus_points() > 0)
    out += (out.empty() ? "bonus points " : "; bonus points ") + std::to_string(x.bonus_points());
  return out;
}

std::string note_of(const Standing& x) {
  if (!x.note().empty() || x.deducted() == 0)
    return x.note();
  return std::to_string(x.deducted()) + (x.deducted() == 1 ? " point" : " points") + " deducted";
}

std::string text_row(const LeagueTable& table, const Standing& x, size_t name_width) {
  auto difference = goal_difference(x);
  auto marker = note_of(x).empty() ? " " : "*";
  std::string line = right(place_text(table, x), 3) + "  " + left(x.name(), name_width);
  for (auto n : {x.played(), x.won(), x.drawn(), x.lost(), x.goals_for(), x.goals_against()})
    line += right(std::to_string(n), 5);
  line += right((difference > 0 ? "+" : "") + std::to_string(difference), 6);
  return line + right(std::to_string(x.points()), 6) + marker;
}

std::string trimmed(std::string line) {
  line.erase(line.find_last_not_of(' ') + 1);
  return line + '\n';
}

std::string to_text(const LeagueTable& table) {
  std::string out = league::season_title(table.league_name(), table.season());
  if (!table.complete())
    out += " (after " + std::to_string(table.results()) + " of " + std::to_string(table.fixtures())
           + " matches)";
  return out + "\n\n" + rows_text(table);
}

std::string to_csv(const std::vector<LeagueTable>& tables) {
  auto several = tables.size() > 1;
  std::string out = (several ? "season," : "") + csv_headings() + '\n';
  for (auto& table : tables)
    for (auto& x : table.rows())
      out += (several ? csv_field(table.season()) + ',' : "") + csv_row(x) + '\n';
  return out;
}

} // namespace

std::string rows_text(const LeagueTable& table) {
  constexpr size_t shortest_name_column = 12;
  size_t width = shortest_name_column;
  for (auto& x : table.rows())
    width = std::max(width, count_code_points(x.name()).value_or(0));
  std::string head = "Pos  " + left("Team", width);
  for (auto* title : {"P", "W", "D", "L", "F", "A"})
    head += right(title, 5);
  auto out = head + right("GD", 6) + right("Pts", 6) + '\n';
  std::string group;
  for (auto& x : table.rows()) {
    if (x.group() != group)
      out += '\n' + x.group() + '\n';
    group = x.group();
    out += trimmed(text_row(table, x, width));
  }
  return out + table_notes(table);
}

std::string format_tables(const std::vector<LeagueTable>& tables, output_format format) {
  if (format == output_format::csv)
    return to_csv(tables);
  if (format == output_format::json) {
    if (tables.size() == 1)
      return table_json(tables.front()).dump() + '\n';
    json seasons = json::array();
    for (auto& x : tables)
      seasons.push_back(table_json(x));
    return json{{"seasons", std::move(seasons)}}.dump() + '\n';
  }
  std::string out;
  for (auto& x : tables)
    out += (out.empty() ? "" : "\n") + to_text(x);
  return out;
}

json table_json(const LeagueTable& table) {
  json rows = json::array();
  for (auto& x : table.rows()) {
    rows.push_back({{"position", x.position()},
                    {"team", x.name()},
                    {"played", x.played()},
                    {"won", x.won()},
                    {"drawn", x.drawn()},
                    {"lost", x.lost()},
                    {"goals_for", x.goals_for()},
                    {"goals_against", x.goals_against()},
                    {"goal_difference", goal_difference(x)},
                    {"points", x.points()},
                    {"deducted", x.deducted()},
                    {"note", x.note()},
                    {"place", x.place()},
                    {"decided_by", x.decided_by()},
                    {"group", x.group()}});
    for (const auto& [name, count] : {std::pair{"shootouts_won", x.shootouts_won()},
                                      {"shootouts_lost", x.shootouts_lost()},
                                      {"bonus_points", x.bonus_points()},
                                      {"halved", x.halved()}})
      if (count > 0)
        rows.back()[name] = count;
  }
  return {{"league", table.league_name()},
          {"season", table.season()},
          {"complete", table.complete()},
          {"table", std::move(rows)},
          {"note", table.note()}};
}

std::string csv_headings() {
  return "position,team,played,won,drawn,lost,goals_for,goals_against,goal_difference,points,"
         "deducted,note,place,decided_by,group";
}

std::string csv_row(const Standing& x) {
  auto out = std::to_string(x.position()) + ',' + csv_field(x.name());
  for (int64_t n : std::initializer_list<int64_t>{x.played(), x.won(), x.drawn(), x.lost(),
                                                  x.goals_for(), x.goals_against(),
                                                  goal_difference(x), x.points(), x.deducted()})
    out += ',' + std::to_string(n);
  return out + ',' + csv_field(x.note()) + ',' + std::to_string(x.place()) + ','
         + csv_field(x.decided_by()) + ',' + csv_field(x.group());
}

std::string place_text(const LeagueTable& table, const Standing& row) {
  const auto shares = [&row](const Standing& x) {
    return x.team() != row.team() && x.place() == row.place() && x.group() == row.group();
  };
  const auto is_tied
    = table.results() > 0 && row.place() > 0 && std::ranges::any_of(table.rows(), shares);
  return std::to_string(row.place() == 0 ? row.position() : row.place()) + (is_tied ? "=" : "");
}

std::string table_notes(const LeagueTable& table) {
  std::string out;
  for (auto& x : table.rows())
    if (auto note = note_of(x); !note.empty())
      out += "  * " + x.name() + ": " + note + '\n';
  for (auto& x : table.rows())
    if (auto extras = extras_of(x); !extras.empty())
      out.append("  ").append(x.name()).append(": ").append(extras) += '\n';
  // Everybody knows that goal difference counts.
  const auto usual = league::to_string(league::tie_break::goal_difference);
  for (int i = 1; i < table.rows_size(); ++i)
    if (const auto& by = table.rows(i).decided_by(); !by.empty() && by != usual)
      out += "  " + table.rows(i - 1).name() + " above " + table.rows(i).name() + ": " + by + '\n';
  return table.note().empty() ? out : out + "  " + table.note() + '\n';
}

} // namespace touchline::server
