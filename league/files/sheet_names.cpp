#include "league/files/sheet_names.hpp"

#include "league/file_errors.hpp"
#include "league/file_text.hpp"
#include "league/files/round_label.hpp"
#include "league/files/stage_words.hpp"
#include "league/files/written_score.hpp"
#include "league/listed_words.hpp"
#include "league/short_year.hpp"

#include <algorithm>

namespace touchline::league {

namespace {

// Words for a list of matches, for all of them, and for a new sheet.
constexpr std::string_view words_for_lists
  = " results result fixtures fixture matches games schedule scores played upcoming remaining list "
    "all master full overview data season and ergebnisse spielplan spiele ansetzungen alle gesamt "
    "saison und resultats calendrier matchs resultados calendario partidos jogos temporada "
    "risultati partite stagione uitslagen programma wedstrijden wyniki terminarz результаты "
    "расписание 結果 日程 sheet tabelle feuil feuille hoja foglio blad folha planilha arkusz лист "
    "シート ";
constexpr std::string_view words_for_spares
  = " old copy backup archive draft template example sample previous last alt kopie vorlage "
    "beispiel vorjahr copie ancien modele copia plantilla ";

// Also "25-26" and "2025_26", because a sheet's name cannot have a slash.
std::optional<season_label> season_in_word(std::string_view word) {
  std::string text{word};
  std::ranges::replace(text, '_', '-');
  if (const auto year = whole_number(text.substr(0, 2));
      year && text.size() == std::string_view{"25-26"}.size())
    text.replace(0, 2, std::to_string(year_of_two_digits(*year)));
  return parse_season_label(text);
}

bool is_list_word(std::string_view word) {
  const auto key = heading_key(word);
  // "Sheet1"
  const auto letters = key.substr(0, key.find_first_of("0123456789"));
  return key.empty() || has_entry(words_for_lists, letters);
}

sheet_sense sense_of_label(const std::string& label) {
  named_match match;
  match.match.stage = label;
  const auto sort = read_round_labels({&match, 1}).front().stage.sort;
  const auto heading = read_section_heading(label, placeholder_year);
  if (stage_words::mentions(stage_words::words_of(label), stage_words::cups))
    return sheet_sense::cup;
  if (sort >= stage_sort::finals)
    return sheet_sense::stage;
  if (!heading.competition.empty())
    return sheet_sense::league;
  if (names_category(label))
    return sheet_sense::category;
  if (sort >= stage_sort::group)
    return sort == stage_sort::group ? sheet_sense::group : sheet_sense::stage;
  return !heading.round.empty() || heading.day ? sheet_sense::round : sheet_sense::unknown;
}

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

sheet_name read_sheet_name(std::string_view text) {
  sheet_name out;
  const auto has_day = read_section_heading(text, placeholder_year).day.has_value();
  auto follows_list_word = false;
  for (const auto word : pieces_of(text, " ()")) {
    out.is_spare = out.is_spare || has_entry(words_for_spares, heading_key(word));
    if (auto season = has_day && whole_number(word) ? std::nullopt : season_in_word(word))
      out.season = std::move(season);
    // "Sheet 2" and "Results (2)".
    else if (!is_list_word(word)
             && !(follows_list_word && out.label.empty() && whole_number(word) && !has_day))
      out.label.append(out.label.empty() ? "" : " ").append(word);
    follows_list_word = is_list_word(word);
  }
  if (is_listed(" league liga ", out.label))
    out.label.clear();
  out.sense = sense_of_label(out.label);
  // "Last 16"
  out.is_spare = out.is_spare && out.sense != sheet_sense::stage;
  return out;
}

decision sheet_decision(const std::string& sheet, std::string_view value, basis why,
                        phrase reason) {
  return {
    topic::sheet,     sheet, std::string{value}, why, {"matches", "round", "competition", "skip"},
    std::move(reason)};
}

std::vector<phrase> quoted_sheets(const std::vector<std::string>& names) {
  constexpr std::size_t most = 10;
  std::vector<phrase> out;
  for (const auto& name : std::span{names}.first(std::min(names.size(), most)))
    out.emplace_back(in_quotes(name));
  if (names.size() > most)
    out.push_back(more_items(names.size() - most));
  return out;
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
