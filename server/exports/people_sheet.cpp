#include "server/exports/people_sheet.hpp"

#include "league/files/tables/point_decisions.hpp"
#include "league/files/tables/setting_rows.hpp"
#include "league/rules/rules.hpp"
#include "server/shared/formats/email_language.hpp"
#include "server/shared/formats/field_labels.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace touchline::server {

namespace {

phrase sheet_heading(const std::string& column) {
  static const std::map<std::string, phrase> all{
    {"position", phrase("export.column-position", "Position")},
    {"name", phrase("export.column-name", "Name")},
    {"played", phrase("export.column-played", "Played")},
    {"won", phrase("export.column-won", "Won")},
    {"drawn", phrase("export.column-drawn", "Drawn")},
    {"lost", phrase("export.column-lost", "Lost")},
    {"goals_for", phrase("export.column-goals-for", "Goals for")},
    {"goals_against", phrase("export.column-goals-against", "Goals against")},
    {"goal_difference", phrase("export.column-goal-difference", "Goal difference")},
    {"points", phrase("export.column-points", "Points")},
    {"deducted", phrase("export.column-deducted", "Deducted")},
    {"note", phrase("export.column-note", "Note")},
    {"place", phrase("export.column-place", "Place")},
    {"decided_by", phrase("export.column-decided-by", "Decided by")},
    {"group", phrase("export.column-group", "Group")},
    {"number", phrase("export.column-number", "Number")},
    {"round", phrase("export.column-round", "Round")},
    {"date", phrase("export.column-date", "Date")},
    {"time", phrase("export.column-time", "Time")},
    {"home_name", phrase("export.column-home-name", "Home")},
    {"away_name", phrase("export.column-away-name", "Away")},
    {"home_goals", phrase("export.column-home-goals", "Home goals")},
    {"away_goals", phrase("export.column-away-goals", "Away goals")},
    {"award", phrase("export.column-award", "Award")},
    {"shootout_home", phrase("export.column-shootout-home", "Shootout home")},
    {"shootout_away", phrase("export.column-shootout-away", "Shootout away")},
    {"play_off", phrase("export.column-play-off", "Play off")},
    {"state", phrase("export.column-state", "State")},
    {"ground", phrase("export.column-ground", "Ground")},
    {"reason", phrase("export.column-reason", "Reason")},
    {"home_adjustment", phrase("export.column-home-adjustment", "Home adjustment")},
    {"away_adjustment", phrase("export.column-away-adjustment", "Away adjustment")},
    {"season_rules", phrase("export.column-season-rules", "Season rules")},
    {"pitch", phrase("export.column-pitch", "Pitch")},
    {"decider", phrase("export.column-decider", "Decider")},
    {"postponed_from", phrase("export.column-postponed-from", "Postponed from")},
    {"former_score", phrase("export.column-former-score", "Former score")},
    {"ruling", phrase("export.column-ruling", "Ruling")},
    {"extra_time", phrase("export.column-extra-time", "Extra time")},
    {"cup_round", phrase("export.column-cup-round", "Cup round")}};
  const auto found = all.find(column);
  return found == all.end() ? phrase{column} : found->second;
}

/// TieBreak is league::tie_break from 1.
phrase sheet_tie_break(const std::string& name) {
  for (int x = 1; TieBreak_IsValid(x); ++x)
    if (league::to_string(static_cast<league::tie_break>(x - 1)) == name)
      return label_of_choice(TieBreak_Name(static_cast<TieBreak>(x)));
  return name;
}

std::string translated_adjustments(const std::string& cell, const mail::email_language& words) {
  std::vector<league::point_decision> all;
  league::read_point_text(cell, {}, all);
  // A reason that contains the separator would be cut short.
  if (league::point_text(all) != cell)
    return cell;
  std::string out;
  for (const auto& x : all) {
    out += out.empty() ? "" : " | ";
    out += words.text_of(phrase("export.adjustment",
                                "{points} {taken, select, true {taken} other {given}}{dated, "
                                "select, true { on {day}} other {}}",
                                {{"points", std::to_string(std::abs(x.points))},
                                 {"taken", x.points < 0},
                                 {"dated", !x.date.empty()},
                                 {"day", x.date}}));
    out += x.reason.empty() ? "" : ": " + x.reason;
  }
  return out;
}

void translate_sheet_cell(const std::string& column, const mail::email_language& words,
                          std::string& cell) {
  if (cell.empty())
    return;
  if (column == "decided_by")
    cell = words.text_of(sheet_tie_break(cell));
  else if (column == league::home_points_heading || column == league::away_points_heading)
    cell = translated_adjustments(cell, words);
  else if (column == "state" || column == "award" || column == "play_off" || column == "decider"
           || column == "extra_time")
    cell = words.text_of(phrase("export.choice",
                                "{value, select, true {yes} false {no} other {{value}}}",
                                {{"value", cell}}));
}

/// Removes a column, and returns its first cell.
std::string take_sheet_column(sheet& from, std::string_view name) {
  const auto found = std::ranges::find(from.columns, name, &league::sheet_column::heading);
  if (found == from.columns.end())
    return {};
  const auto place = found - from.columns.begin();
  auto first = from.rows.empty() ? std::string{} : *(from.rows.front().begin() + place);
  from.columns.erase(found);
  for (auto& row : from.rows)
    row.erase(row.begin() + place);
  return first;
}

void move_rules_below(sheet& x, const mail::email_language& words) {
  const auto rules = take_sheet_column(x, "season_rules");
  if (rules.empty())
    return;
  const auto add_row
    = [&x](std::string text) { x.rows.emplace_back(x.columns.size()).front() = std::move(text); };
  // A spreadsheet sorts and filters only as far as an empty row.
  add_row({});
  add_row(words.text_of(sheet_heading("season_rules")));
  for (auto& line : league::setting_lines(rules))
    add_row(std::move(line));
}

} // namespace

sheet for_people(sheet x, std::string_view language) {
  const auto& words = mail::language_tagged(language);
  for (const auto* key : {"home", "away", "team"})
    take_sheet_column(x, key);
  if (!language.empty()) {
    for (auto& row : x.rows)
      for (size_t i = 0; i < row.size(); ++i)
        translate_sheet_cell(x.columns[i].heading, words, row[i]);
    move_rules_below(x, words);
  }
  for (auto& column : x.columns)
    column.heading = words.text_of(sheet_heading(column.heading));
  return x;
}

} // namespace touchline::server
