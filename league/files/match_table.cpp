#include "league/files/match_table.hpp"

#include "league/file_errors.hpp"
#include "league/files/column_guess.hpp"
#include "league/files/column_names.hpp"
#include "league/files/section_heading.hpp"
#include "league/files/written_score.hpp"
#include "league/listed_words.hpp"
#include "league/season_label.hpp"
#include "league/team_names.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <tuple>

namespace touchline::league {

namespace {

// So many rows are named in one note.
constexpr std::size_t most_noted_rows = 10;

class table_reader {
public:
  table_reader(const text_table& table, const reading_choice& choice)
    : table_{table},
      choice_{choice} {}

  tl::expected<season_source, import_error> read() {
    if (table_.rows.size() > max_table_rows)
      return tl::unexpected{doubt(phrase(
        "file.too-many-rows", "The file has more than {most} rows. Import one season at a time.",
        {{"most", max_table_rows}}))};
    find_first_year();
    if (auto wrong = find_headings())
      return tl::unexpected{*wrong};
    if (!table_.note.empty())
      source_.notes.push_back(table_.note);
    if (!table_.unread.empty())
      noted_[phrase("file.unread-lines", "This text was not recognised as a match and is skipped.")]
        = table_.unread;
    if (auto told = guess_day_column(headings_, body(), first_year_, columns_))
      source_.notes.push_back(std::move(*told));
    if (auto wrong = find_day_order())
      return tl::unexpected{doubt(std::move(*wrong))};
    find_score_column();
    if (auto told = guess_score_columns(headings_, body(), columns_))
      source_.notes.push_back(std::move(*told));
    find_layout();
    for (auto row = first_; row < table_.rows.size(); ++row)
      read_row(table_.rows[row]);
    tell_noted_rows();
    return std::move(source_);
  }

private:
  static import_error doubt(phrase text) { return {import_code::in_doubt, std::move(text), 0, 0}; }

  // ---- Headings ----

  static bool is_complete(const column_places& columns) {
    return columns.contains(column::pairing)
           || (columns.contains(column::home) && columns.contains(column::away));
  }

  std::optional<import_error> find_headings() {
    std::size_t best = 0;
    const auto last = std::min(table_.rows.size(), max_heading_rows);
    for (std::size_t i = 0; i < last; ++i) {
      auto columns = find_columns(table_.rows[i]);
      if (auto wrong = add_chosen(table_.rows[i], columns); wrong && i + 1 == last && best == 0)
        return doubt(std::move(*wrong));
      if (is_complete(columns) && columns.size() > best) {
        best = columns.size();
        columns_ = std::move(columns);
        first_ = i + 1;
        headings_ = table_.rows[i];
      }
    }
    if (best > 0)
      return std::nullopt;
    if (auto guessed = guess_headings(table_.rows, first_year_)) {
      headings_ = std::move(*guessed);
      columns_ = find_columns(headings_);
      source_.notes.push_back(
        phrase("file.no-headings", "The file has no column headings. The first team in each row is "
                                   "treated as the home team."));
      return std::nullopt;
    }
    return ask_for_columns();
  }

  // Offers the headings of the widest of the first rows.
  import_error ask_for_columns() const {
    auto out = doubt(phrase("file.no-team-columns",
                            "The home and away team columns were not found. Give them the headings "
                            "'home' and 'away', or specify which columns to use."));
    const table_row* widest = nullptr;
    for (std::size_t i = 0; i < std::min(table_.rows.size(), max_heading_rows); ++i)
      if (widest == nullptr || table_.rows[i].cells.size() > widest->cells.size())
        widest = &table_.rows[i];
    if (widest == nullptr)
      return out;
    constexpr std::size_t most = 12;
    std::vector<std::string> list;
    for (std::size_t i = 0; i < std::min(widest->cells.size(), most); ++i)
      if (!widest->at(i).empty()) {
        list.push_back(in_quotes(widest->at(i)));
      }
    out.message = phrase("file.headings-found", "{problem} Row {row} contains {headings}.",
                         {{"problem", out.message}, {"row", widest->number}, {"headings", list}});
    return out;
  }

  // Columns that the caller has named.
  std::optional<phrase> add_chosen(const table_row& row, column_places& columns) const {
    for (const auto& [about, name, what, is_remembered] : choice_.statements) {
      if (about != topic::column)
        continue;
      const auto meant = column_called(what);
      if (!meant)
        return phrase("file.unknown-column",
                      "{column} is not a column that can be imported. Choose from: {columns}.",
                      {{"column", in_quotes(what)}, {"columns", column_fields()}});
      const auto words = name_words(name);
      const auto is_called = [&](const std::string& cell) { return name_words(cell) == words; };
      const auto at = std::find_if(row.cells.begin(), row.cells.end(), is_called);
      if (at == row.cells.end())
        return phrase("file.heading-not-found",
                      "The file has no column with the heading {heading}.",
                      {{"heading", in_quotes(name)}});
      columns[*meant] = static_cast<std::size_t>(at - row.cells.begin());
    }
    return std::nullopt;
  }

  // ---- What the whole tells ----

  std::string_view cell(const table_row& row, column what) const {
    const auto at = columns_.find(what);
    return at == columns_.end() ? std::string_view{} : row.at(at->second);
  }

  std::span<const table_row> body() const { return std::span{table_.rows}.subspan(first_); }

  file_place place_of(const table_row& row) const {
    return table_.unit == "row" ? file_place{.row = row.number} : file_place{.line = row.number};
  }

  // The text of a row that has no other.
  static std::optional<std::string_view> lone_text(const table_row& row) {
    const auto is_filled = [](const std::string& x) { return !trimmed(x).empty(); };
    if (std::ranges::count_if(row.cells, is_filled) != 1)
      return std::nullopt;
    return trimmed(*std::ranges::find_if(row.cells, is_filled));
  }

  std::optional<written_day> day_in(const table_row& row) const {
    const auto text = lone_text(row);
    return text ? read_section_heading(*text, first_year_).day
                : read_written_day(cell(row, column::date), first_year_);
  }

  void find_layout() {
    std::map<std::string, std::set<std::string_view>> teams_of_league;
    std::vector<const table_row*> matches;
    section_heading above;
    for (const auto& row : body())
      if (const auto text = lone_text(row)) {
        if (auto said = read_section_heading(*text, first_year_); !said.competition.empty())
          above = std::move(said);
      } else if (const auto [home, away] = teams_of(row);
                 row.cells != headings_.cells && !home.empty()) {
        matches.push_back(&row);
        if (!above.is_cup)
          teams_of_league[above.competition].insert({home, away});
      }
    has_divisions_ = are_divisions(teams_of_league);
    if (columns_.contains(column::award) || matches.empty())
      return;
    has_counters_ = std::ranges::all_of(matches, [this](const table_row* row) {
      const auto [home, away] = teams_of(*row);
      return without_counter(home) != home && without_counter(away) != away;
    });
    has_days_once_ = has_days_once(matches);
  }

  // "League matches" and "League fixtures" have the same teams.
  static bool are_divisions(const std::map<std::string, std::set<std::string_view>>& leagues) {
    std::set<std::string_view> all;
    for (const auto& [name, teams] : leagues)
      for (const auto team : teams)
        if (name.empty() || !all.insert(team).second)
          return false;
    return leagues.size() > 1;
  }

  // "Arsenal FC (12)": which match of the team it is, or its place in the table.
  static std::string_view without_counter(std::string_view name) {
    const auto open = name.rfind(" (");
    const auto is_counter = open != std::string_view::npos && name.ends_with(')')
                            && name.find_first_not_of("0123456789.", open + 2) + 1 == name.size();
    return is_counter ? name.substr(0, open) : name;
  }

  // Whether a day is written for the first of its matches only, as in cells that are merged. The
  // matches without a day at the end of a list look alike, but their teams meet others among them.
  bool has_days_once(const std::vector<const table_row*>& matches) const {
    std::set<std::string_view> days;
    std::set<std::string_view> playing;
    std::set<std::string_view> shared_days;
    std::string_view day;
    auto has_result = false;
    for (const auto* row : matches) {
      const auto text = cell(*row, column::date);
      if (text.empty()) {
        shared_days.insert(day);
        has_result = has_result || has_score(*row);
      } else {
        day = text;
        playing.clear();
      }
      const auto [home, away] = teams_of(*row);
      if (day.empty() || (!text.empty() && !days.insert(text).second)
          || !playing.insert(home).second || !playing.insert(away).second)
        return false;
    }
    return has_result || (shared_days.size() > 1 && 2 * shared_days.size() > days.size());
  }

  void find_first_year() {
    if (const auto label = split_league_name(choice_.name).second)
      first_year_ = label->start_year;
  }

  std::optional<phrase> find_day_order() {
    std::size_t day_first = 0;
    std::size_t month_first = 0;
    const table_row* in_doubt = nullptr;
    for (auto i = first_; i < table_.rows.size(); ++i) {
      const auto day = day_in(table_.rows[i]);
      if (!day)
        continue;
      day_first += day->day_first && !day->month_first ? 1U : 0U;
      month_first += day->month_first && !day->day_first ? 1U : 0U;
      if (!day->certain() && in_doubt == nullptr)
        in_doubt = &table_.rows[i];
    }
    order_ = day_first > month_first   ? day_order::day_first
             : month_first > day_first ? day_order::month_first
                                       : day_order::unknown;
    for (const auto& x : choice_.statements)
      if (x.about == topic::dates)
        order_ = x.value == "day" ? day_order::day_first : day_order::month_first;
    if (in_doubt == nullptr || order_ != day_order::unknown)
      return std::nullopt;
    const auto text = lone_text(*in_doubt).value_or(cell(*in_doubt, column::date));
    const auto day = day_in(*in_doubt);
    return phrase("file.ambiguous-date",
                  "The date {text} in {place} could be {first, date} or {second, date}. Specify "
                  "whether the day or the month comes first.",
                  {{"text", in_quotes(text)},
                   {"place", place_phrase(place_of(*in_doubt))},
                   {"first", day->day_first->to_string()},
                   {"second", day->month_first->to_string()}});
  }

  // Several columns can be called a result: the one whose cells are scores is meant.
  void find_score_column() {
    const auto known = columns_.find(column::score);
    if (known == columns_.end())
      return;
    for (auto i = first_; i < table_.rows.size(); ++i) {
      const auto text = table_.rows[i].at(known->second);
      constexpr std::string_view letters = "HDAhda";
      if (text.empty())
        continue;
      if (text.size() == 1 && letters.find(text.front()) != std::string_view::npos)
        columns_.erase(known);
      return;
    }
  }

  // ---- Rows ----

  void leave_out(const table_row& row, import_code code, phrase reason) {
    const auto place = place_phrase(place_of(row));
    source_.left_out.push_back({code, "", source_.matches.size() + source_.left_out.size() + 1,
                                row.number, place, std::move(reason)});
  }

  void note(const table_row& row, const phrase& what) { noted_[what].push_back(row.number); }

  void tell_noted_rows() {
    for (const auto& [what, rows] : noted_) {
      std::vector<phrase> numbers;
      for (std::size_t i = 0; i < std::min(rows.size(), most_noted_rows); ++i)
        numbers.emplace_back(std::to_string(rows[i]));
      if (rows.size() > most_noted_rows)
        numbers.push_back(more_items(rows.size() - most_noted_rows));
      source_.notes.push_back(phrase(
        "file.note-on-rows",
        "{unit, select, row {{count, plural, one {Row} other {Rows}}} other {{count, plural, one "
        "{Line} other {Lines}}}} {numbers, list}: {note}",
        {{"unit", table_.unit}, {"count", rows.size()}, {"numbers", numbers}, {"note", what}}));
    }
  }

  std::string heading(column what) const {
    const auto at = columns_.find(what);
    return at == columns_.end() ? std::string{} : in_quotes(headings_.at(at->second));
  }

  // A row with one text alone names a round, a day or nothing that matters.
  bool take_section(const table_row& row) {
    const auto text = lone_text(row);
    if (!text)
      return false;
    const auto said = read_section_heading(*text, first_year_);
    const auto is_apart = said.is_cup || has_divisions_;
    if (!said.competition.empty())
      competition_ = is_apart ? name_or_nothing(said.competition) : std::string{};
    if (said.is_of_other_day && is_day_used_)
      section_day_.reset();
    if (said.day && said.day->in(order_)) {
      section_day_ = said.day->in(order_);
      is_day_used_ = false;
      if (!said.round.empty())
        section_ = said.round;
    } else if (text->find(" v ") != std::string_view::npos
               || std::ranges::count_if(*text, [](char c) { return c == ',' || c == ';'; }) > 2) {
      note(
        row,
        phrase(
          "file.one-cell",
          "Everything is in one cell, so no match is imported. Put each value in its own column."));
    } else if ((said.competition.empty() || !is_apart) && !columns_.contains(column::round)
               && is_valid_name(*text) && (table_.unit == "row" || !said.round.empty())) {
      section_ = *text;
    }
    return true;
  }

  bool has_score(const table_row& row) const {
    const auto read = read_written_score(cell(row, column::score));
    return (read && read->full_time) || read_goals(cell(row, column::home_goals));
  }

  std::pair<std::string_view, std::string_view> teams_of(const table_row& row) const {
    const std::pair apart{cell(row, column::home), cell(row, column::away)};
    if (!apart.first.empty() || !apart.second.empty())
      return apart;
    const auto text = cell(row, column::pairing);
    if (const auto both = split_pairing(text))
      return *both;
    // Without a score "Saint-Étienne" may be one club that has no match.
    if (std::ranges::count(text, '-') == 1 && has_score(row))
      return {trimmed(text.substr(0, text.find('-'))), trimmed(text.substr(text.find('-') + 1))};
    return {};
  }

  // Units and totals name no teams either, but have no day.
  void tell_lack_of_teams(const table_row& row) {
    const auto text = cell(row, column::pairing);
    if (!text.empty() && !columns_.contains(column::home))
      leave_out(
        row, import_code::bad_name,
        phrase("file.not-two-teams",
               "{text} in the {column} column does not name two teams. Write it like Ash v Bay.",
               {{"text", in_quotes(text)}, {"column", heading(column::pairing)}}));
    else if (has_score(row) && read_written_day(cell(row, column::date), first_year_))
      leave_out(row, import_code::missing_field,
                phrase("file.score-without-teams",
                       "There is a score but no teams. Add the home and away teams."));
  }

  void read_row(const table_row& row) {
    // Page breaks repeat the headings. A cup that has not been drawn has only its rules.
    if ((cell(row, column::season_rules).empty() && take_section(row))
        || row.cells == headings_.cells)
      return;
    if (source_.exported.empty()) {
      source_.exported = cell(row, column::season_rules);
      source_.is_exported_cup = !source_.exported.empty() && columns_.contains(column::cup_round);
    }
    const auto [home, away] = teams_of(row);
    if (home.empty() && away.empty())
      return tell_lack_of_teams(row);
    named_match read;
    if (!read_teams(row, home, away, read) || !read_day(row, read) || !read_result(row, read))
      return;
    read_words(row, read);
    is_day_used_ = true;
    read.match.number = source_.matches.size() + source_.left_out.size() + 1;
    read.match.place = place_of(row);
    source_.matches.push_back(std::move(read));
  }

  bool read_teams(const table_row& row, std::string_view home, std::string_view away,
                  named_match& into) {
    for (const auto& [name, what, field] :
         {std::tuple{home, column::home, &into.home}, std::tuple{away, column::away, &into.away}}) {
      if (!is_valid_name(name)) {
        leave_out(row, import_code::bad_name,
                  name_problem(heading(columns_.contains(what) ? what : column::pairing), name));
        return false;
      }
      if (std::count(name.begin(), name.end(), '"') % 2 != 0) {
        leave_out(row, import_code::bad_name,
                  phrase("file.unclosed-quote",
                         "The team name {name} has an unmatched quotation mark. Remove it.",
                         {{"name", in_quotes(name)}}));
        return false;
      }
      *field = has_counters_ ? without_counter(name) : name;
    }
    into.home_key = cell(row, column::home_key);
    into.away_key = cell(row, column::away_key);
    return true;
  }

  void set_time(const written_time& time, column from, season_match& into) const {
    into.time = time.to_string();
    into.utc_offset = time.offset;
    const auto name = slug(heading(from), "");
    if (!time.offset && (name.find("utc") != std::string::npos || name.ends_with("gmt")))
      into.utc_offset = 0;
  }

  bool read_day(const table_row& row, named_match& into) {
    const auto text = cell(row, column::date);
    if (text.empty()) {
      if (section_day_)
        into.match.date = *section_day_;
      if (section_day_ && has_days_once_)
        note(row, phrase("file.date-from-above", "The date is taken from the match above."));
    } else {
      const auto day = read_written_day(text, first_year_);
      const auto date = day ? day->in(order_) : std::nullopt;
      if (!date && !read_state_phrase(text) && !is_unsettled(text)) {
        leave_out(
          row, import_code::bad_date,
          phrase("file.bad-date",
                 "{text} in the {column} column is not a valid date. Write it like 2026-09-05.",
                 {{"text", in_quotes(text)}, {"column", heading(column::date)}}));
        return false;
      }
      if (date)
        into.match.date = *date;
      if (has_days_once_)
        section_day_ = date;
      if (date && day->time)
        set_time(*day->time, column::date, into.match);
    }
    const auto time = cell(row, column::time);
    if (time.empty() || time.find_first_of("0123456789") == std::string_view::npos)
      return true;
    const auto read = read_written_time(time);
    if (!read) {
      leave_out(row, import_code::bad_date,
                phrase("file.bad-time",
                       "{text} in the {column} column is not a valid time. Write it like 15:00.",
                       {{"text", in_quotes(time)}, {"column", heading(column::time)}}));
      return false;
    }
    set_time(*read, column::time, into.match);
    return true;
  }

  // Goals in columns of their own. Nothing when the row has a fault, which is told then.
  bool read_goal_columns(const table_row& row, column home, column away, std::optional<score>& into,
                         season_match& match) {
    std::array<std::optional<int>, 2> goals;
    std::array<bool, 2> is_empty{};
    for (std::size_t i = 0; i < 2; ++i) {
      const auto what = i == 0 ? home : away;
      const auto text = cell(row, what);
      goals[i] = read_goals(text);
      if (goals[i])
        continue;
      const auto state = read_written_score(text);
      if (!state || state->full_time) {
        leave_out(
          row, import_code::bad_score,
          phrase("file.bad-goals",
                 "{text} in the {column} column is not a valid number of goals. Enter a whole "
                 "number from 0 to {most}, or leave both goal columns empty.",
                 {{"text", in_quotes(text)}, {"column", heading(what)}, {"most", max_goals}}));
        return false;
      }
      is_empty[i] = true;
      if (state->status != match_status::none)
        match.status = state->status;
      if (state->awarded != award::by_goals)
        match.awarded_to = state->awarded;
    }
    if (is_empty[0] != is_empty[1]) {
      leave_out(row, import_code::missing_field,
                phrase("file.half-a-score",
                       "The {column} column is empty. Enter the goals of both teams.",
                       {{"column", heading(is_empty[0] ? home : away)}}));
      return false;
    }
    if (!is_empty[0])
      into = score{*goals[0], *goals[1]};
    return true;
  }

  bool read_result(const table_row& row, named_match& into) {
    auto& match = into.match;
    if (columns_.contains(column::home_goals) && columns_.contains(column::away_goals)) {
      if (!read_goal_columns(row, column::home_goals, column::away_goals, match.full_time, match))
        return false;
    } else if (const auto time = read_kick_off(cell(row, column::score))) {
      if (match.time.empty())
        set_time(*time, column::score, match);
      note(row, phrase("file.time-as-score",
                       "The value in the {column} column is treated as a kick-off time. If it is a "
                       "score, write it like 2-1.",
                       {{"column", heading(column::score)}}));
    } else if (columns_.contains(column::score)) {
      const auto text = cell(row, column::score);
      const auto read = read_written_score(text);
      if (!read) {
        leave_out(row, import_code::bad_score, score_problem(text));
        return false;
      }
      match.full_time = read->full_time;
      match.half_time = read->half_time;
      match.extra_time = read->extra_time;
      match.shoot_out = read->shoot_out;
      match.status = read->status;
      match.awarded_to = read->awarded;
      take_progress(row, *read, match);
    }
    if (const auto half = read_written_score(cell(row, column::half_time)); half && half->full_time)
      match.half_time = half->full_time;
    if (const auto home = read_goals(cell(row, column::home_half_time)),
        away = read_goals(cell(row, column::away_half_time));
        home && away)
      match.half_time = score{*home, *away};
    if (const auto home = read_goals(cell(row, column::home_shoot_out)),
        away = read_goals(cell(row, column::away_shoot_out));
        home && away)
      match.shoot_out = score{*home, *away};
    read_extra_time_and_penalties(row, match);
    return true;
  }

  static bool is_yes(std::string_view text) {
    const auto words = name_words(text);
    return !words.empty() && has_entry(" true yes 1 wahr vrai ", words.front());
  }

  void read_extra_time_and_penalties(const table_row& row, season_match& match) const {
    if (!match.full_time)
      return;
    const auto text = cell(row, column::extra_time);
    if (const auto read = read_written_score(text); read && read->full_time)
      match.extra_time = read->full_time;
    else if (is_yes(text) || is_listed(" y x ja aet a-e-t ", text))
      match.extra_time = match.full_time;
    if (const auto read = read_written_score(cell(row, column::shoot_out)); read && read->full_time)
      match.shoot_out = read->full_time;
  }

  phrase score_problem(std::string_view text) const {
    constexpr int any_year = 2000;
    if (read_written_day(text, any_year))
      return phrase("file.score-as-date",
                    "{text} in the {column} column looks like a score that a spreadsheet has "
                    "turned into a date. Format the column as text and write the score like 2:1.",
                    {{"text", in_quotes(text)}, {"column", heading(column::score)}});
    return phrase("file.bad-score",
                  "{text} in the {column} column is not a valid score. Write it like 2-1.",
                  {{"text", in_quotes(text)}, {"column", heading(column::score)}});
  }

  static std::string name_or_nothing(std::string_view text) {
    return is_valid_name(text) ? std::string{text} : std::string{};
  }

  void take_progress(const table_row& row, const written_score& state, season_match& match) {
    if (!match.full_time && state.progress == match_progress::decided)
      note(row, phrase("file.outcome-without-score",
                       "The match has an outcome but no score, so no result is imported. Enter the "
                       "score, or H-W or A-W for a home or away walkover."));
    // Touchline's own lists have no goals for a match to come: somebody has filled them in.
    if (!match.full_time || !is_provisional(state, *match.full_time)
        || (columns_.contains(column::award) && state.progress != match_progress::under_way))
      return;
    match.full_time.reset();
    note(row, phrase("file.unfinished-match",
                     "The match has not finished, so its score is not imported."));
  }

  void read_state(const table_row& row, season_match& match) {
    const auto text = cell(row, column::state);
    if (text.empty())
      return;
    const auto state = read_state_phrase(text);
    if (!state) {
      if (match.counts())
        note(row, phrase("file.unknown-status",
                         "The text in the {column} column was not recognised. The score is "
                         "imported as the result.",
                         {{"column", heading(column::state)}}));
      return;
    }
    if (state->status != match_status::none)
      match.status = state->status;
    if (state->awarded != award::by_goals)
      match.awarded_to = state->awarded;
    take_progress(row, *state, match);
  }

  void read_words(const table_row& row, named_match& into) {
    auto& match = into.match;
    match.round = name_or_nothing(cell(row, column::round));
    if (match.round.empty())
      match.round = section_;
    match.round_number = number_in(match.round);
    match.stage = name_or_nothing(cell(row, column::stage));
    match.ground = name_or_nothing(cell(row, column::ground));
    into.group = name_or_nothing(cell(row, column::group));
    into.cup_round
      = static_cast<std::size_t>(whole_number(cell(row, column::cup_round)).value_or(0));
    into.pitch = name_or_nothing(cell(row, column::pitch));
    match.reason = name_or_nothing(cell(row, column::reason));
    into.league = columns_.contains(column::league) ? name_or_nothing(cell(row, column::league))
                                                    : competition_;
    into.season = cell(row, column::season);
    match.is_play_off = is_yes(cell(row, column::play_off));
    read_state(row, match);
    // Touchline's own lists have goals for a match that was broken off only when they count.
    match.stands = columns_.contains(column::award) && match.status == match_status::abandoned;
    const auto awarded = cell(row, column::award);
    for (const auto& [word, to] : {std::pair{"home", award::home}, std::pair{"away", award::away},
                                   std::pair{"nobody", award::nobody}})
      if (awarded == word) {
        match.status = match_status::awarded;
        match.awarded_to = to;
      }
  }

  const text_table& table_;
  const reading_choice& choice_;
  table_row headings_;
  std::map<phrase, std::vector<std::size_t>> noted_; // rows, by what is odd in them
  column_places columns_;
  std::size_t first_ = 0; // the row below the headings
  int first_year_ = 0;
  day_order order_ = day_order::unknown;
  bool has_divisions_ = false; // named between the matches
  bool has_counters_ = false;
  bool has_days_once_ = false;
  bool is_day_used_ = false; // a match has been read since the last day between them
  std::string competition_;
  std::string section_;
  std::optional<calendar_date> section_day_;
  season_source source_;
};

} // namespace

tl::expected<season_source, import_error> read_match_table(const text_table& table,
                                                           const reading_choice& choice) {
  return table_reader{table, choice}.read();
}

} // namespace touchline::league
