#include "league/files/tables/match_row.hpp"

#include "league/files/dates/time_zones.hpp"
#include "league/files/file_errors.hpp"
#include "league/files/file_text.hpp"
#include "league/files/formats/match_lines.hpp"
#include "league/files/tables/section_heading.hpp"
#include "league/files/tables/written_score.hpp"
#include "league/files/vocabulary.hpp"
#include "league/names/listed_words.hpp"

#include <algorithm>
#include <array>

namespace touchline::league {

namespace {

bool is_away_row(const sheet_layout& sheet, const table_row& row) {
  auto opponent = sheet.cell(row, column::opponent);
  return read_is_away(sheet.cell(row, column::side))
    .value_or(take_side_mark(opponent).value_or(false));
}

// The columns with the goals of the home and away teams, if the sheet has both.
std::optional<std::pair<column, column>> goal_columns(const sheet_layout& sheet,
                                                      const table_row& row) {
  if (sheet.has(column::home_goals) && sheet.has(column::away_goals))
    return std::pair{column::home_goals, column::away_goals};
  if (!sheet.has(column::goals_for) || !sheet.has(column::goals_against))
    return std::nullopt;
  return is_away_row(sheet, row) ? std::pair{column::goals_against, column::goals_for}
                                 : std::pair{column::goals_for, column::goals_against};
}

bool is_full_score(std::string_view text) {
  const auto read = read_written_score(text);
  return read && read->full_time;
}

struct match_cell {
  std::string_view home{};
  std::string_view away{};
  std::string_view score{};
};

// "Ash v Bay", and the forms that are safe only in a column of matches: "Ash 2-1 Bay", "Bay @ Ash".
match_cell read_match_cell(const sheet_layout& sheet, const table_row& row) {
  const auto text = sheet.cell(row, column::pairing);
  const auto part = [text](const std::string& x) {
    return text.substr(std::min(text.find(x), text.size()), x.size());
  };
  const auto has_scores = sheet.has(column::score) || goal_columns(sheet, row);
  if (const auto typed
      = has_scores || sheet.has(column::home) ? std::nullopt : read_typed_match(text);
      typed && typed->day.empty() && typed->time.empty() && !part(typed->score).empty())
    return {part(typed->home), part(typed->away), part(typed->score)};
  if (const auto teams = split_pairing(text))
    return {teams->first, teams->second};
  const auto all = pieces_of(text, " ");
  const std::span words{all};
  for (std::size_t i = 1; i + 1 < words.size(); ++i) {
    const auto first = text_between(words.first(i));
    const auto second = text_between(words.subspan(i + 1));
    if (is_listed(known_words{"between_teams"}, words[i]))
      return {first, second};
    // A score beside it would not say whose goals come first.
    if (words[i] == "@" && !is_full_score(sheet.cell(row, column::score)))
      return {second, first};
  }
  // Without a score "Saint-Étienne" may be one club that has no match.
  if (std::ranges::count(text, '-') == 1 && has_score(sheet, row))
    return {trimmed(text.substr(0, text.find('-'))), trimmed(text.substr(text.find('-') + 1))};
  return {};
}

std::string_view score_text(const sheet_layout& sheet, const table_row& row) {
  return sheet.has(column::score) || sheet.is_edited(row, column::score)
           ? sheet.cell(row, column::score)
           : read_match_cell(sheet, row).score;
}

// Takes the W, D or L off "W 2-1" or "2-1 W", and returns the sign of the goal difference.
std::optional<int> take_outcome(std::string_view& text) {
  const auto words = pieces_of(text, " ,");
  constexpr auto outcomes
    = std::to_array<std::string_view>({" l lost loss ", " d t drew draw ", " w won win "});
  for (std::size_t i = 0; i < outcomes.size() && words.size() > 1; ++i)
    if (const auto is_first = is_listed(outcomes[i], words.front());
        is_first || is_listed(outcomes[i], words.back())) {
      text = text_between(std::span{words}.subspan(is_first ? 1 : 0, words.size() - 1));
      return static_cast<int>(i) - 1;
    }
  return std::nullopt;
}

class row_reader {
public:
  row_reader(const sheet_layout& sheet, const table_row& row, const interpretation& how,
             table_match& into, grid_row& shown)
    : sheet_{sheet},
      row_{row},
      how_{how},
      shown_{shown},
      into_{into},
      match_{into.match} {}

  std::optional<row_problem> read() {
    for (const auto step :
         {&row_reader::check_names, &row_reader::read_time, &row_reader::read_goals_or_score})
      if (auto problem = (this->*step)())
        return problem;
    read_periods();
    read_labels();
    read_state();
    return std::nullopt;
  }

private:
  std::string_view cell(column what) const { return sheet_.cell(row_, what); }
  bool is_edited(column what) const { return sheet_.is_edited(row_, what); }

  std::string label(column what) const {
    const auto text = cell(what);
    return !text.empty() && is_valid_name(text) ? std::string{text} : std::string{};
  }

  std::optional<row_problem> check_names() {
    for (const auto& [name, what] :
         {std::pair{&into_.home, column::home}, std::pair{&into_.away, column::away}}) {
      const auto from = sheet_.has(what) || is_edited(what) ? what
                        : sheet_.has(column::opponent)      ? column::opponent
                                                            : column::pairing;
      // A dash stands for a bye.
      if (!is_valid_name(*name) && *name != "-")
        return row_problem{import_code::bad_name, name_problem(sheet_.heading(from), *name)};
      if (std::ranges::count(*name, '"') % 2 != 0)
        return row_problem{
          import_code::bad_name,
          phrase("file.unclosed-quote",
                 "The team name {name} has an unmatched quotation mark. Remove it.",
                 {{"name", in_quotes(*name)}})};
    }
    // Without one of these, the match would end up in the wrong table.
    for (const auto what :
         {column::league, column::season, column::category, column::stage, column::group})
      if (is_error_value(cell(what)))
        return row_problem{import_code::wrong_type, name_problem(sheet_.heading(what), cell(what))};
    // A lookup gives #N/A for a match that has no result yet.
    for (const auto what : {column::score, column::home_goals, column::away_goals})
      if (is_error_value(cell(what)) && cell(what) != "#N/A")
        return row_problem{import_code::bad_score, name_problem(sheet_.heading(what), cell(what))};
    for (const auto what : {column::round, column::time, column::ground, column::score,
                            column::home_goals, column::away_goals})
      if (is_error_value(cell(what)))
        into_.notes.push_back(name_problem(sheet_.heading(what), cell(what)));
    return std::nullopt;
  }

  std::optional<row_problem> read_time() {
    const auto from
      = is_edited(column::time) || cell(column::new_time).empty() ? column::time : column::new_time;
    if (is_edited(column::time))
      into_.time.reset();
    if (const auto text = cell(from);
        !is_error_value(text) && std::ranges::any_of(with_ascii_signs(text), is_digit)
        && (!into_.is_moved || is_edited(column::time) || from == column::new_time)) {
      const auto time = read_written_time(text);
      if (!time)
        return row_problem{
          import_code::bad_date,
          phrase("file.bad-time",
                 "{text} in the {column} column is not a valid time. Write it like 15:00.",
                 {{"text", in_quotes(text)}, {"column", sheet_.heading(from)}})};
      shown_.has_unread_value = into_.time && from == column::time && into_.time->hour > 0
                                && into_.time->to_string() != time->to_string();
      // "14:00 (now 16:30)", but not "14:00-15:30".
      if (const auto rest = text.substr(std::min(text.find_first_of("(/>"), text.size()));
          read_written_time(rest) && !read_written_day(text, 0))
        shown_.has_unread_value = true;
      take_kick_off(sheet_, from, *time, into_);
    } else if (!into_.time && !is_error_value(text) && !is_unsettled(text)) {
      const auto state = read_written_score(text);
      shown_.has_unread_value = !state || state->status != match_status::none;
    }
    const auto zone = cell(column::time_zone);
    if (zone.empty() || !into_.time)
      return std::nullopt;
    match_.time_zone = iana_time_zone(zone);
    if (const auto zoned = read_written_time(std::string{"00:00:00 "}.append(zone));
        zoned && match_.time_zone.empty() && !into_.time->offset)
      into_.time->offset = zoned->offset;
    if (match_.time_zone.empty() && !into_.time->offset)
      into_.notes.push_back(
        phrase("file.unknown-row-zone",
               "The time zone was not recognised, so the kick-off is not converted."));
    return std::nullopt;
  }

  // A number followed by words, such as "1 (a.e.t.)".
  static bool has_remark(std::string_view goals) {
    const auto space = goals.find(' ');
    return space != std::string_view::npos && read_goals(goals.substr(0, space));
  }

  std::optional<row_problem> read_goals_or_score() {
    const auto both = goal_columns(sheet_, row_);
    // Programs write -1 for a match that has not been played.
    if (!both || is_edited(column::score)
        || (cell(both->first) == "-1" && cell(both->second) == "-1"))
      return read_score();
    // "1 (4)" and "1 (3)", "2" and "1 (a.e.t.)", or "P" and "P".
    if (const auto first = cell(both->first);
        !first.empty() && (!read_goals(first) || has_remark(cell(both->second))))
      if (const auto read
          = read_written_score(std::string{first}.append(" - ").append(cell(both->second)));
          read && (read->full_time || read->shoot_out || read->status != match_status::none)) {
        take_score(*read);
        return std::nullopt;
      }
    for (const auto what : {both->first, both->second}) {
      if (read_goals(cell(what)))
        continue;
      const auto state = read_written_score(cell(what));
      if (!state || state->full_time)
        return row_problem{
          import_code::bad_score,
          phrase("file.bad-goals",
                 "{text} in the {column} column is not a valid number of goals. Enter a whole "
                 "number from 0 to {most}, or leave both goal columns empty.",
                 {{"text", in_quotes(cell(what))},
                  {"column", sheet_.heading(what)},
                  {"most", max_goals}})};
      take_status(*state);
    }
    match_.full_time = goals_in(both->first, both->second);
    if (!match_.full_time && match_.status == match_status::none && goals_in(column::score)) {
      into_.notes.push_back(
        phrase("file.score-fills-goals",
               "The goal columns are incomplete, so the score is taken from the {column} column.",
               {{"column", sheet_.heading(column::score)}}));
      return read_score();
    }
    const auto has_home = read_goals(cell(both->first)).has_value();
    if (match_.full_time || (!has_home && !read_goals(cell(both->second))))
      return std::nullopt;
    return row_problem{import_code::missing_field,
                       phrase("file.half-a-score",
                              "The {column} column is empty. Enter the goals of both teams.",
                              {{"column", sheet_.heading(has_home ? both->second : both->first)}})};
  }

  std::optional<row_problem> read_score() {
    auto text = score_text(sheet_, row_);
    if (text.empty())
      return std::nullopt;
    if (const auto time = read_kick_off(text)) {
      if (!into_.time)
        take_kick_off(sheet_, column::score, *time, into_);
      into_.notes.push_back(
        phrase("file.time-as-score",
               "The value in the {column} column is treated as a kick-off time. If it is a "
               "score, write it like 2-1.",
               {{"column", sheet_.heading(column::score)}}));
      return std::nullopt;
    }
    // Beside home and away columns, only a format's own column says whose goals come first.
    const auto is_own_list = !is_edited(column::score)
                             && (sheet_.has(column::opponent)
                                 || (sheet_.has(column::side) && !sheet_.table->columns.empty()));
    const auto outcome = is_own_list ? take_outcome(text) : std::nullopt;
    auto read = read_written_score(text);
    // A word in place of the score is a status.
    if (std::ranges::none_of(text, is_digit) && (!read || !read->meaning.empty())) {
      shown_.status = text;
      read = how_.find(topic::status, text) != nullptr ? read_status(text).value_or(written_score{})
                                                       : read;
    }
    // "3-1 (replayed on neutral ground)".
    if (const auto open = text.find('('); !read && open != std::string_view::npos
                                          && text.ends_with(')')
                                          && std::ranges::none_of(text.substr(open), is_digit)
                                          && is_full_score(text.substr(0, open))) {
      read = read_written_score(text.substr(0, open));
      into_.notes.push_back(
        phrase("file.unknown-status",
               "The text in the {column} column was not recognised. The score is "
               "imported as the result.",
               {{"column", sheet_.heading(column::score)}}));
    }
    const auto goals = read ? read->full_time.value_or(score{}) : score{};
    if (!read || std::max(goals.home, goals.away) > max_goals)
      return row_problem{import_code::bad_score, score_problem(text)};
    take_score(*read);
    if (is_own_list)
      put_home_goals_first(outcome);

    return std::nullopt;
  }

  // A team's own list gives its goals first, unless "W" or "L" says otherwise.
  void put_home_goals_first(std::optional<int> outcome) {
    const auto goals = match_.full_time.value_or(score{});
    const auto is_away = is_away_row(sheet_, row_);
    if (!outcome && is_away && goals.home != goals.away)
      into_.notes.push_back(
        phrase("file.own-goals-first", "The score is read with the away team's goals first."));
    const auto is_own_first = outcome.value_or(0) * (goals.home - goals.away) >= 0;
    if (is_own_first == is_away)
      swap_goals(match_);
  }

  phrase score_problem(std::string_view text) const {
    // "3-1 replayed" can be read as a date too.
    if (read_written_day(text, placeholder_year) && !is_full_score(text.substr(0, text.find(' '))))
      return phrase("file.score-as-date",
                    "{text} in the {column} column looks like a score that a spreadsheet has "
                    "turned into a date. Format the column as text and write the score like 2:1.",
                    {{"text", in_quotes(text)}, {"column", sheet_.heading(column::score)}});
    return phrase("file.bad-score",
                  "{text} in the {column} column is not a valid score. Write it like 2-1.",
                  {{"text", in_quotes(text)}, {"column", sheet_.heading(column::score)}});
  }

  std::optional<score> goals_in(column home, column away) const {
    const auto first = cell(home).empty() ? std::nullopt : read_goals(cell(home));
    const auto second = first ? read_goals(cell(away)) : std::nullopt;
    return second ? std::optional{score{*first, *second}} : std::nullopt;
  }

  std::optional<score> goals_in(column both) const {
    const auto read = cell(both).empty() ? std::nullopt : read_written_score(cell(both));
    return !read ? std::nullopt : read->full_time ? read->full_time : read->shoot_out;
  }

  void read_periods() {
    for (const auto& goals :
         {goals_in(column::half_time), goals_in(column::home_half_time, column::away_half_time)})
      if (goals)
        match_.half_time = goals;
    // Some services write 0-0 where there was no shoot-out.
    for (const auto& goals :
         {goals_in(column::home_shoot_out, column::away_shoot_out), goals_in(column::shoot_out)})
      if (goals && *goals != score{} && match_.full_time && !is_edited(column::score))
        match_.shoot_out = goals;
    if (!match_.full_time || is_edited(column::score))
      return;
    if (const auto goals = goals_in(column::extra_time))
      match_.extra_time = goals;
    else if (read_yes_or_no(cell(column::extra_time)).value_or(false)
             || is_listed(" aet a-e-t ", cell(column::extra_time)))
      match_.extra_time = match_.full_time;
  }

  void read_labels() {
    into_.home_key = is_edited(column::home) ? "" : cell(column::home_key);
    into_.away_key = is_edited(column::away) ? "" : cell(column::away_key);
    into_.league = label(cell(column::league).empty() ? column::cup : column::league);
    into_.season = cell(column::season);
    if (!is_edited(column::league))
      into_.category = trimmed(label(column::category) + ' ' + label(column::gender));
    into_.group = label(column::group);
    into_.cup_round = static_cast<std::size_t>(whole_number(cell(column::cup_round)).value_or(0));
    match_.round = label(column::round);
    // "Ligue 1 - Journée 31".
    if (const auto round
        = sheet_.has(column::round) ? "" : read_section_heading(into_.league, 0).round;
        !round.empty() && into_.league.size() > round.size() && into_.league.ends_with(round)
        && match_.round.empty()) {
      match_.round = round;
      into_.league.resize(
        into_.league.find_last_not_of(" -,:|", into_.league.size() - round.size() - 1) + 1);
    }
    match_.stage
      = sheet_.has(column::stage) || is_edited(column::stage) ? label(column::stage) : into_.group;
    match_.ground = label(column::ground);
    if (auto pitch = label(column::pitch); pitch != match_.ground)
      match_.pitch = std::move(pitch);
    // In Touchline's own lists, a reason can be longer than a name.
    match_.reason
      = sheet_.has(column::award) ? std::string{cell(column::reason)} : label(column::reason);
    match_.is_play_off = read_yes_or_no(cell(column::play_off)).value_or(false);
    match_.is_decider = read_yes_or_no(cell(column::decider)).value_or(false);
    match_.ruling = label(column::ruling);
    match_.former_score = goals_in(column::former_score);
  }

  void take_score(const written_score& read) {
    match_.full_time = read.full_time;
    match_.half_time = read.half_time;
    match_.extra_time = read.extra_time;
    match_.shoot_out = read.shoot_out;
    if (read.lacks_score_before_shoot_out())
      into_.notes.push_back(phrase("file.only-shoot-out",
                                   "The score includes the penalties, so no result is imported. "
                                   "Write the score before them too, like 1-1 (5-4 pen)."));
    take_status(read);
  }

  void take_status(const written_score& state) {
    if (state.status != match_status::none)
      match_.status = state.status;
    if (state.awarded != award::by_goals)
      match_.awarded_to = state.awarded;
    if (state.progress != match_progress::unsaid && into_.progress != match_progress::under_way)
      into_.progress = state.progress;
  }

  std::optional<written_score> read_status(std::string_view text) const {
    const auto* said = how_.find(topic::status, text);
    return said != nullptr ? read_match_state(said->value) : read_state_phrase(text);
  }

  void read_state() {
    if (is_edited(column::state)) {
      match_.status = match_status::none;
      match_.awarded_to = award::by_goals;
      into_.progress = match_progress::unsaid;
    }
    if (const auto text = cell(column::state);
        !text.empty() && !has_entry(known_words{"empty_cells"}, joined_name(text))) {
      shown_.status = text;
      const auto state = read_status(text).value_or(written_score{});
      take_status(state);
      into_.meaning = state.meaning;
    }
    if (match_.status == match_status::postponed && has_new_date(sheet_, row_)
        && !is_edited(column::state))
      match_.status = match_status::none;
    // Programs write 0-0 for a match to come. In Touchline's own lists, somebody has filled it in.
    const auto is_to_come
      = into_.progress == match_progress::to_come || match_.status == match_status::postponed;
    if (!read_yes_or_no(cell(column::finished)).value_or(true) && !is_edited(column::score)
        && !is_edited(column::state) && match_.full_time && match_.status != match_status::awarded)
      into_.progress = match_progress::under_way;
    into_.is_provisional = match_.full_time
                           && (into_.progress == match_progress::under_way
                               || (is_to_come && match_.full_time == score{}
                                   && !sheet_.has(column::award) && !is_edited(column::score)));
    shown_.contradicts_status
      = !sheet_.has(column::award)
        && (match_.full_time
              ? is_to_come && into_.meaning != "rescheduled" && into_.meaning != "rearranged"
              : match_.status == match_status::none && into_.progress >= match_progress::over);
    // Touchline's own lists have the goals of an abandoned match only if they count.
    match_.stands = sheet_.has(column::award) && match_.status == match_status::abandoned;
    for (const auto& [word, to] : {std::pair{"home", award::home}, std::pair{"away", award::away},
                                   std::pair{"nobody", award::nobody}})
      if (!cell(column::award).empty()
          && has_entry(known_words{word, "awards"}, joined_name(cell(column::award)))
          && !is_edited(column::state)) {
        match_.status = match_status::awarded;
        match_.awarded_to = to;
      }
  }

  const sheet_layout& sheet_;
  const table_row& row_;
  const interpretation& how_;
  grid_row& shown_;
  table_match& into_;
  season_match& match_;
};

} // namespace

void swap_goals(season_match& match) {
  for (auto* x : {&match.full_time, &match.half_time, &match.extra_time, &match.shoot_out})
    if (*x)
      std::swap((*x)->home, (*x)->away);
}

bool has_score(const sheet_layout& sheet, const table_row& row) {
  const auto both = goal_columns(sheet, row);
  return is_full_score(sheet.cell(row, column::score))
         || (both && read_goals(sheet.cell(row, both->first)));
}

bool has_new_date(const sheet_layout& sheet, const table_row& row) {
  return !sheet.is_edited(row, column::date)
         && std::ranges::any_of(sheet.cell(row, column::new_date), is_digit);
}

std::pair<std::string_view, std::string_view> teams_of_row(const sheet_layout& sheet,
                                                           const table_row& row,
                                                           std::string_view club) {
  const std::pair apart{sheet.cell(row, column::home), sheet.cell(row, column::away)};
  const std::pair is_edited{sheet.is_edited(row, column::home), sheet.is_edited(row, column::away)};
  if ((!apart.first.empty() && !is_edited.first) || (!apart.second.empty() && !is_edited.second))
    return apart;
  const auto both = read_match_cell(sheet, row);
  std::pair out{both.home, both.away};
  if (auto opponent = sheet.cell(row, column::opponent); !opponent.empty()) {
    // Beside a column for the side, "(A)" is part of the name.
    if (!sheet.has(column::side) || !opponent.ends_with(')'))
      take_side_mark(opponent);
    const auto team = sheet.has(column::team) ? sheet.cell(row, column::team) : club;
    out = is_away_row(sheet, row) ? std::pair{opponent, team} : std::pair{team, opponent};
  }
  return {is_edited.first ? apart.first : out.first, is_edited.second ? apart.second : out.second};
}

std::string written_score_of(const sheet_layout& sheet, const table_row& row) {
  const auto both = goal_columns(sheet, row);
  if (!both || sheet.is_edited(row, column::score)
      || (sheet.cell(row, both->first).empty() && sheet.cell(row, both->second).empty()))
    return std::string{score_text(sheet, row)};
  return std::string{sheet.cell(row, both->first)}.append("-").append(
    sheet.cell(row, both->second));
}

void take_kick_off(const sheet_layout& sheet, column from, const written_time& time,
                   table_match& into) {
  const auto heading = slug(sheet.heading(from), "");
  into.time = time;
  into.is_utc = heading.find("utc") != std::string::npos || heading.ends_with("gmt");
}

std::optional<row_problem> read_match_row(const sheet_layout& sheet, const table_row& row,
                                          const interpretation& how, table_match& into,
                                          grid_row& shown) {
  return row_reader{sheet, row, how, into, shown}.read();
}

} // namespace touchline::league
