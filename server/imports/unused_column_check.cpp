#include "server/imports/unused_column_check.hpp"

#include "league/files/dates/written_day.hpp"
#include "league/files/file_errors.hpp"
#include "league/files/file_text.hpp"
#include "league/files/seasons/stage_words.hpp"
#include "league/files/tables/column_profile.hpp"
#include "league/files/tables/written_score.hpp"
#include "league/names/listed_words.hpp"

namespace touchline::server {

namespace {

using league::column;
using league::finding_group;
using league::in_quotes;
using league::topic;

/// Further cells of an unused column are not parsed.
constexpr size_t max_parsed_cells = 2'000;

/// The field for a cell's score, date or time, unless the row has that value anyway.
const char* other_value(std::string_view cell, const league::grid_row& row) {
  // Odds, attendances and statistics can be read as dates too.
  if ((cell.find_first_not_of("0123456789.,") == cell.npos && std::ranges::count(cell, '.') < 2)
      || cell.find('%') != cell.npos)
    return nullptr;
  const auto time = league::read_kick_off(cell);
  if (const auto goals = league::read_written_score(cell); goals && goals->full_time && !time)
    return league::read_written_score(row[column::score])
                 .value_or(league::written_score{})
                 .full_time
               == goals->full_time
             ? nullptr
             : "score";
  if (const auto day = league::read_written_day(cell, 0)) {
    const auto first = day->day_first.value_or(day->month_first.value_or(league::calendar_date{}));
    const auto own = league::number_in(row[column::date]).value_or(first.year);
    return std::abs(first.year - own) > 1 || first.to_string() == row[column::date]
               || day->month_first.value_or(first).to_string() == row[column::date]
             ? nullptr
             : "new_date";
  }
  return time && !row[column::time].starts_with(time->to_string()) ? "new_time" : nullptr;
}

std::string_view unused_cell(const league::grid_row& row, size_t place) {
  // Web addresses and IDs contain words and times by chance.
  constexpr size_t longest_word = 36;
  const auto cell = place < row.unused.size() ? row.unused[place] : std::string_view{};
  return cell.size() > longest_word && cell.find(' ') == cell.npos && cell.find(':') != cell.npos
           ? ""
           : cell;
}

bool is_other_match(std::string_view cell) {
  namespace words = league::stage_words;
  const auto all = cell.find_first_not_of("0123456789.,-") == cell.npos ? words::word_list{}
                                                                        : words::words_of(cell);
  return words::mentions(all, words::cups) || words::mentions(all, words::friendlies);
}

league::remedy ignoring(const std::string& subject) {
  return {phrase("check.ignore-column", "Ignore the column"), {{topic::column, subject, "ignore"}}};
}

} // namespace

phrase use_values_label(const char* field) {
  return phrase("check.use-column",
                "Use these {field, select, score {scores} new_date {dates} other {times}}",
                {{"field", field}});
}

/// Finds a second block of matches beside the one that is read.
void unused_column_checker::check_other_teams() {
  std::set<std::string_view> teams;
  for (const auto& x : grid_)
    teams.insert({(*x.row)[column::home], (*x.row)[column::away]});
  teams.erase("");
  add(finding_group::values, "matches-in-unused-columns", rows_where([&](const grid_outcome& x) {
        const auto& row = *x.row;
        const auto own = std::minmax(row[column::home], row[column::away]);
        const auto is_other_pair = [&](auto& a, auto& b) {
          return a != b && teams.contains(a) && teams.contains(b) && std::minmax(a, b) != own;
        };
        const auto is_other = [&](auto& name) {
          return teams.contains(name) && name != own.first && name != own.second;
        };
        const auto is_other_pairing = [&](auto& cell) {
          const auto both = league::split_pairing(cell);
          return both && teams.contains(both->first) && teams.contains(both->second)
                 && (is_other(both->first) || is_other(both->second));
        };
        return std::ranges::count_if(row.unused, is_other) > 1
               || std::ranges::any_of(row.unused, is_other_pairing)
               || std::ranges::adjacent_find(row.unused, is_other_pair) != row.unused.end();
      }),
      phrase("check.other-teams", "Unused columns name other teams. If these are further "
                                  "matches, move them below the others."));
}

/// Finds a few cup ties among a division's matches, which only an unused column marks.
void unused_column_checker::check_cup_ties(size_t place) {
  if (auto rows = rows_where([place](auto& x) {
        return x.reason.empty() && !x.season->plan.cup
               && is_other_match(unused_cell(*x.row, place));
      });
      2 * rows.size() < grid_.size())
    add(finding_group::columns, "cup-ties-in-division", std::move(rows),
        phrase("check.cup-ties",
               "The column {column} mentions a cup or a friendly, but the match counts in the "
               "table. If it should not, leave the row out or give it its competition.",
               {{"column", in_quotes(how_.grid().unused[place])}}));
}

/// Returns whether the column has the times at which the matches end.
bool unused_column_checker::check_end_times(size_t place) {
  const auto& subject = how_.grid().unused[place];
  if (!league::has_entry(league::known_words{"end_headings"}, league::joined_name(subject)))
    return false;
  // Kick-offs by competition, date and team.
  std::map<std::array<std::string_view, 3>, std::set<std::string>> starts;
  const auto starts_of = [&starts](const league::grid_row& x, column team) -> auto& {
    return starts[{x[column::league], x[column::date], x[team]}];
  };
  const auto end_of = [place](const grid_outcome& x) {
    const auto time = league::read_written_time(unused_cell(*x.row, place));
    return time && x.reason.empty() ? time->to_string() : "";
  };
  for (const auto& x : grid_)
    for (const auto team : {column::home, column::away})
      if (x.reason.empty())
        starts_of(*x.row, team).insert(x.match->time);
  auto rows = rows_where([&](auto& x) { return !end_of(x).empty(); });
  if (rows.empty())
    return false;
  add(finding_group::values, "end-times", std::move(rows),
      phrase("check.end-times", "End times are not stored."), {ignoring(subject)});
  add(finding_group::teams, "matches-overlap", rows_where([&](const grid_outcome& x) {
        return x.reason.empty()
               && std::ranges::any_of(std::array{column::home, column::away}, [&](column team) {
                    const auto& all = starts_of(*x.row, team);
                    const auto next = all.upper_bound(x.match->time);
                    return next != all.end() && *next < end_of(x);
                  });
      }),
      phrase("check.matches-overlap", "A team's next match starts before this one ends."));
  return true;
}

/// Returns whether the column has scores, dates or times.
bool unused_column_checker::check_unused_values(size_t place) {
  const char* field = nullptr;
  size_t parsed = 0;
  auto rows = rows_where([&](const grid_outcome& x) {
    const auto cell = unused_cell(*x.row, place);
    if (std::ranges::none_of(cell, league::is_digit))
      return false;
    const auto* own = ++parsed > max_parsed_cells ? field : other_value(cell, *x.row);
    field = field == nullptr ? own : field;
    return own != nullptr;
  });
  if (field == nullptr)
    return false;
  const auto& subject = how_.grid().unused[place];
  add(finding_group::values, "column-not-imported", std::move(rows),
      phrase("check.unused-values",
             "The {field, select, score {scores} new_date {dates} other {times}} in the column "
             "{column} are not imported.",
             {{"field", field}, {"column", in_quotes(subject)}}),
      {{use_values_label(field), {{topic::column, subject, field}}}, ignoring(subject)});
  return true;
}

/// Finds a column under each of whose values other teams play, or the same teams at the same
/// time.
void unused_column_checker::check_dividing_column(size_t place) {
  std::map<std::pair<std::string, std::string_view>,
           std::set<std::pair<std::string_view, std::string_view>>>
    sets;
  std::map<std::array<std::string_view, 4>, std::string_view> seen;
  auto has_shared_team = false;
  std::ptrdiff_t clashes = 0;
  std::ptrdiff_t filled = 0;
  const imported_season* season = nullptr;
  for (const auto& [row, own_season, match, reason] : grid_) {
    // A row that is left out as a repetition may belong to another set.
    season = own_season != nullptr ? own_season : season;
    const auto value = unused_cell(*row, place);
    filled += !row->text.empty() ? 0 : value.empty() ? -1 : 1;
    if (value.empty() || !row->text.empty() || row->is_skipped
        || (season != nullptr && season->file.cup))
      continue;
    const auto& x = *row;
    const auto differs = [&](std::array<std::string_view, 4> key) {
      return seen.emplace(key, value).first->second != value;
    };
    clashes
      += differs({x[column::league], x[column::home], x[column::away], x[column::date]}) ? 1 : 0;
    if (season == nullptr)
      continue;
    sets[{season->file.league + season->file.season, value}].insert(
      std::minmax<std::string_view>(x[column::home], x[column::away]));
    for (const auto what : {column::home, column::away})
      has_shared_team
        = differs({season->file.league, season->file.season, x[what]}) || has_shared_team;
  }
  // A set is a competition if most of its teams meet, unlike the matches at one ground.
  std::map<std::string_view, size_t> dense;
  std::ptrdiff_t dense_pairs = 0; // less the others
  // Age groups of the same clubs share their teams' names, but so do the halves of a season.
  auto are_round_robins = true;
  std::ptrdiff_t all_pairs = 0;
  for (const auto& [key, pairs] : sets) {
    std::set<std::string_view> teams;
    for (const auto& [a, b] : pairs)
      teams.insert({a, b});
    const auto is_dense = pairs.size() > 1 && 4 * pairs.size() >= teams.size() * (teams.size() - 1);
    are_round_robins = are_round_robins && teams.size() > 2
                       && 2 * pairs.size() == teams.size() * (teams.size() - 1);
    all_pairs += std::ssize(pairs);
    dense[key.first] += is_dense ? 1 : 0;
    dense_pairs += is_dense ? std::ssize(pairs) : -std::ssize(pairs);
  }
  // A row that is listed twice by mistake is no second competition.
  constexpr auto tenth = 10;
  const auto is_clear = !has_shared_team || (clashes * tenth >= filled && dense_pairs >= 0);
  if (filled <= 0
      || (!is_clear && (!are_round_robins || (filled != all_pairs && filled != 2 * all_pairs)))
      || std::ranges::none_of(dense, [](auto& x) { return x.second > 1; }))
    return;
  const auto& subject = how_.grid().unused[place];
  const auto is_used = [this](std::string_view field) {
    return std::ranges::count(how_.decisions(), field, &league::decision::value) > 0;
  };
  found_.push_back(
    {finding_group::columns,
     is_clear ? "dividing-column" : "overlapping-sets",
     !is_clear
       ? phrase(
         "check.overlapping-sets",
         "The column {column} is not used, but each of its values has a round robin of its own.",
         {{"column", in_quotes(subject)}})
       : phrase(
         "check.dividing-column",
         "The column {column} is not used, but its values divide the teams into separate sets.",
         {{"column", in_quotes(subject)}}),
     {},
     {{phrase("check.divide-by-column", "Make a competition of each set"),
       {{topic::column, subject,
         !is_used("league")     ? "league"
         : !is_used("category") ? "category"
                                : "group"}}},
      ignoring(subject)},
     is_clear ? std::optional{league::accepting("dividing-column")} : std::nullopt});
}

void unused_column_checker::check_unused_columns() {
  check_other_teams();
  for (size_t i = 0; i < how_.grid().unused.size(); ++i) {
    if (!check_end_times(i) && !check_unused_values(i))
      check_dividing_column(i);
    check_cup_ties(i);
  }
}

} // namespace touchline::server
