#include "league/files/tables/sheet_labels.hpp"

#include "league/files/file_errors.hpp"
#include "league/files/file_text.hpp"
#include "league/files/seasons/round_label.hpp"
#include "league/files/seasons/stage_words.hpp"
#include "league/files/tables/written_score.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>

namespace touchline::league {

namespace {

// A team's own sheet has it in every match.
bool is_of_one_team(const match_sheet& sheet) {
  const auto& matches = sheet.rows.matches;
  const auto always_plays = [&matches](const std::string& team) {
    return std::ranges::all_of(matches,
                               [&team](auto& x) { return x.home == team || x.away == team; });
  };
  const auto is_named = [&sheet](const std::string& team) {
    return may_abbreviate(sheet.name.label, team) || sheet.name.label == team;
  };
  return !matches.empty()
         && std::ranges::any_of(std::array{&matches[0].home, &matches[0].away}, [&](auto* team) {
              return (is_named(*team)
                      || (matches.size() > 2 && sheet.name.sense == sheet_sense::unknown))
                     && always_plays(*team);
            });
}

// The labels whose teams mostly play under another label too. Sheets without a label count only if
// there is nothing else to compare with.
std::set<std::string> overlapping_labels(std::span<match_sheet* const> sheets) {
  std::map<std::string, std::set<std::string_view>> teams;
  for (const auto* sheet : sheets)
    if (sheet->name.sense != sheet_sense::stage && sheet->name.sense != sheet_sense::cup)
      for (const auto& x : sheet->rows.matches)
        teams[sheet->name.label].insert({x.home, x.away});
  if (teams.size() > 2)
    teams.erase("");
  std::map<std::string_view, std::size_t> labels_of_team;
  for (const auto& [label, own] : teams)
    for (const auto team : own)
      ++labels_of_team[team];
  std::set<std::string> out;
  for (const auto& [label, own] : teams) {
    const auto shared
      = std::ranges::count_if(own, [&](auto x) { return labels_of_team[x] > 1 && !is_no_team(x); });
    if (2 * static_cast<std::size_t>(shared) >= own.size())
      out.insert(label);
  }
  return out;
}

// What differs between the sheets that are read.
struct sheet_variety {
  std::set<std::string> overlapping;
  bool has_labels = false;
  bool has_seasons = false;

  explicit sheet_variety(std::span<match_sheet* const> sheets)
    : overlapping{overlapping_labels(sheets)} {
    std::set<std::string> labels;
    std::set<std::string> seasons;
    for (const auto* sheet : sheets) {
      if (sheet->name.sense != sheet_sense::cup && sheet->name.sense != sheet_sense::stage)
        labels.insert(sheet->name.label);
      if (sheet->name.season)
        seasons.insert(sheet->name.season->text);
    }
    has_labels = labels.size() > 1;
    has_seasons = seasons.size() > 1;
  }

  // `matches` if the label says nothing, `round` or `competition`.
  std::string_view meaning_of(const match_sheet& sheet) const {
    const auto& name = sheet.name;
    if (name.sense == sheet_sense::stage)
      return "round";
    if (name.sense == sheet_sense::cup)
      return "competition";
    if (name.label.empty() || !has_labels || is_of_one_team(sheet))
      return "matches";
    const auto is_round
      = name.sense == sheet_sense::round
        || (name.sense == sheet_sense::unknown && overlapping.contains(name.label));
    return is_round ? "round" : "competition";
  }
};

// What a row says holds against a guess, but not against the caller.
void label_matches(match_sheet& sheet, bool is_round, bool is_stated) {
  const auto& name = sheet.name;
  auto label = name.label.empty() ? sheet.layout.table->sheet : name.label;
  if (auto round = read_section_heading(label, placeholder_year).round;
      is_round && !round.empty() && name.sense == sheet_sense::round)
    label = std::move(round);
  if (!is_valid_name(label))
    return;
  for (auto& x : sheet.rows.matches) {
    auto& field = is_round
                    ? (name.sense == sheet_sense::stage && !x.match.round.empty() ? x.match.stage
                                                                                  : x.match.round)
                  : name.sense == sheet_sense::group    ? x.group
                  : name.sense == sheet_sense::category ? x.category
                                                        : x.league;
    if (field.empty() || is_stated)
      field = label;
    // "5 September" is not the fifth round.
    if (!read_section_heading(x.match.round, placeholder_year).day)
      x.match.round_number = number_in(x.match.round);
  }
}

} // namespace

decision sheet_decision(const std::string& sheet, std::string_view value, basis why,
                        phrase reason) {
  return {
    topic::sheet,     sheet, std::string{value}, why, {"matches", "round", "competition", "skip"},
    std::move(reason)};
}

std::vector<phrase> quoted_sheets(const std::vector<std::string>& names) {
  constexpr std::size_t most = 10;
  return first_few(names, most, in_quotes);
}

void label_sheets(std::span<match_sheet* const> sheets, interpretation& how,
                  std::vector<phrase>& notes) {
  const sheet_variety variety{sheets};
  std::map<std::string, std::vector<std::string>> by_value;
  for (auto* sheet : sheets) {
    const auto& title = sheet->layout.table->sheet;
    const auto is_alone = sheets.size() == 1;
    const auto meaning = is_alone ? "matches" : variety.meaning_of(*sheet);
    const auto has_season = variety.has_seasons && sheet->name.season;
    const auto guess = has_season && meaning == "matches" ? "competition" : meaning;
    const auto value = how.decide(
      is_alone ? sheet_decision(title, guess, basis::certain)
               : sheet_decision(title, guess, basis::guessed,
                                phrase("file.sheet-guessed",
                                       "This follows from the sheet's name and its teams.")));
    by_value[value].push_back(title);
    if (value == "matches")
      continue;
    const auto takes_season
      = sheet->name.season && (has_season || (value != guess && value == "competition"));
    for (auto& x : sheet->rows.matches)
      if (takes_season && x.season.empty())
        x.season = sheet->name.season->text;
    if (value == guess ? meaning != "matches"
                       : !takes_season || !sheet->name.label.empty() || value == "round")
      label_matches(*sheet, value == "round", value != guess);
  }
  if (sheets.size() > 1)
    for (const auto& [value, names] : by_value)
      notes.push_back(phrase(
        "file.sheets-read",
        "Matches are read from {count, plural, one {the sheet} other {the sheets}} {sheets, list}"
        "{value, select, round {, with the sheet's name as their round} competition {, with the "
        "sheet's name as their division, group or season} other {}}.",
        {{"count", names.size()}, {"sheets", quoted_sheets(names)}, {"value", value}}));
}

} // namespace touchline::league
