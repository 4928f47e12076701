#include "server/imports/outcome_check.hpp"

#include "league/cup_files/cup_layout.hpp"
#include "league/files/checks/plan_check.hpp"
#include "league/files/dates/written_day.hpp"
#include "league/files/file_errors.hpp"
#include "league/files/formats/unicode_text.hpp"
#include "league/files/season_label.hpp"
#include "league/files/seasons/repeated_matches.hpp"
#include "league/files/seasons/stage_words.hpp"
#include "league/files/tables/column_profile.hpp"
#include "league/files/tables/written_score.hpp"
#include "league/names/listed_words.hpp"
#include "league/names/team_names.hpp"
#include "server/imports/title_check.hpp"
#include "server/imports/unused_column_check.hpp"

namespace touchline::server {

namespace {

using league::column;
using league::finding_group;
using league::in_quotes;
using league::topic;

/// The codes of the readers' notes about something that the file does not state.
constexpr std::string_view assumptions
  = " file.one-club file.always-at-home file.no-home-or-away file.other-tables file.page-as-text "
    "file.afternoon-times file.dates-follow file.expelled file.awarded-level-row "
    "file.split-into-seasons "
    "file.groups-without-cup ";

/// Whether the import gives a new cup a winner, although the file names no final.
bool invents_winner(const imported_season& x) {
  return x.file.cup && x.file.exported.empty() && !x.file.cup->has_named_final && x.plan.cup
         && !x.plan.cup->winner().empty() && !x.plan.report.results.empty();
}

/// Whether a row is left out because of a word in place of its score.
bool is_unread_word(const grid_outcome& x) {
  return !x.reason.empty() && !x.row->status.empty() && x.row->status == (*x.row)[column::score];
}

std::vector<league::remedy> meanings_of(const std::string& status) {
  std::vector<league::remedy> out;
  for (const std::string meaning : {"scheduled", "postponed", "ignore"})
    out.push_back({phrase("check.read-status",
                          "{meaning, select, scheduled {Read as a fixture} postponed {Read as "
                          "postponed} other {Ignore the status}}",
                          {{"meaning", meaning}}),
                   {{topic::status, status, meaning}}});
  return out;
}

class outcome_checker : unused_column_checker {
public:
  using unused_column_checker::unused_column_checker;

  std::vector<league::finding> check() && {
    check_lost_rows();
    check_lost_values();
    check_dates_in_statuses();
    check_remembered_corrections();
    check_goalless_results();
    check_unused_columns();
    std::ranges::move(check_titles(grid_, how_), std::back_inserter(found_));
    std::ranges::for_each(how_.decisions(), [this](const auto& x) { check_guess(x); });
    std::ranges::for_each(file_.seasons, [this](const auto& x) { check_season(x); });
    check_seasons();
    return std::move(found_);
  }

private:
  /// A row is not lost if another one stores the same values for its teams.
  void check_lost_rows() {
    const auto key_of = [](const league::grid_row& x, bool with_date, bool with_score) {
      return std::set{league::name_key(x[column::home]), league::name_key(x[column::away]),
                      '@' + (with_date ? x[column::date] : ""),
                      '#' + (with_score ? x[column::score] : "")};
    };
    const auto is_lost = [](const grid_outcome& x) {
      const auto& row = *x.row;
      return !x.reason.empty() && x.reason.code() != "file.played-later" && !row.is_skipped
             && !league::is_bye(row[column::home]) && !league::is_bye(row[column::away])
             && (row.text.empty() || row.has_unread_value
                 || std::ranges::any_of(row[column::score], league::is_digit)
                 || league::read_written_day(row[column::date], league::placeholder_year));
    };
    std::set<std::set<std::string>> stored;
    if (std::ranges::none_of(grid_, is_lost))
      return;
    for (const auto& x : grid_)
      for (const auto with_score : {false, true})
        if (x.reason.empty())
          stored.insert({key_of(*x.row, true, with_score), key_of(*x.row, false, with_score)});
    std::map<std::pair<phrase, std::string>, row_list> lost;
    std::map<std::string, size_t> reasons_of_kind;
    for (const auto& x : grid_)
      if (is_lost(x) && !stored.contains(key_of(*x.row, true, true))) {
        std::pair cause{x.reason, is_unread_word(x) ? x.row->status : ""};
        if (!lost.contains(cause)
            && ++reasons_of_kind[std::string{x.reason.code()}] > league::max_named_in_finding)
          cause
            = {phrase("check.similar-reasons",
                      "The reasons are similar, and are given with the rows that are left out."),
               ""};
        lost[cause].push_back(x.row->place);
      }
    for (const auto& [cause, rows] : lost)
      add(finding_group::values, "rows-not-imported", rows,
          phrase("check.lost-rows", "No match is imported. {reason}", {{"reason", cause.first}}),
          cause.second.empty() ? further_meetings(rows.front()) : meanings_of(cause.second));
  }

  /// For a row that is left out because its teams also meet on another date.
  std::vector<league::remedy> further_meetings(const league::file_place& row) const {
    std::vector<league::remedy> out;
    for (const auto& x : file_.seasons)
      if (std::ranges::any_of(x.file.repeats, [&row](auto& y) {
            return y.first.place == row || y.second.place == row;
          }))
        for (auto times = std::clamp<size_t>(x.file.meetings + 1, 3, league::max_file_meetings);
             times <= league::max_file_meetings; ++times)
          out.push_back(league::meeting_remedy(x.file, times));
    return out;
  }

  void check_lost_values() {
    const auto imported = [this](auto test) {
      return rows_where(
        [&](const grid_outcome& x) { return x.reason.empty() && test(*x.row, *x.match); });
    };
    add(finding_group::values, "score-does-not-count", imported([](auto& row, auto& match) {
          return !row[column::score].empty() && !match.counts()
                 && match.status != league::match_status::annulled;
        }),
        phrase("check.dropped-scores",
               "The score does not count, because the match is not marked as finished. If the "
               "result stands, correct its status or score."));
    const auto asks_for_date = std::ranges::any_of(
      file_.seasons, [](auto& x) { return x.plan.season == league::unknown_season; });
    add(finding_group::values, "time-not-imported", imported([=](auto& row, auto& match) {
          return row.has_unread_value || (!asks_for_date && !match.date && !match.time.empty());
        }),
        phrase("check.dropped-times", "A kick-off is not imported, because it cannot be read, or "
                                      "the row has two of them or no date."));
    add(finding_group::values, "half-time-not-imported",
        imported([](auto&, auto& match) { return match.half_time.has_value(); }),
        phrase("check.half-time", "Half-time scores are not stored."));
    add(finding_group::statuses, "status-contradicts-row",
        imported([](auto& row, auto&) { return row.contradicts_status; }),
        phrase("check.contradicting-status",
               "The status does not fit the score. A row with a score is imported as a result, and "
               "one without as a fixture."));
  }

  /// "Rearranged to 21/10/2026".
  void check_dates_in_statuses() {
    league::remedy use{use_values_label("new_date")};
    const auto rows = rows_where([&use](const grid_outcome& x) {
      const auto& row = *x.row;
      const auto day = x.reason.empty() && !row.status.empty()
                         ? league::read_written_day(row.status, 0)
                         : std::nullopt;
      if (!day || day->day_first == x.match->date || day->month_first == x.match->date)
        return false;
      if (const auto date = day->certain()) {
        use.statements.push_back({topic::cell, row.id + ":date", date->to_string()});
        use.statements.push_back({topic::cell, row.id + ":state", ""});
        if (day->time)
          use.statements.push_back({topic::cell, row.id + ":time", day->time->to_string()});
      }
      return true;
    });
    add(finding_group::values, "date-in-status", rows,
        phrase("check.date-in-status", "The date in the status is not imported."));
    if (!use.statements.empty() && use.statements.size() <= league::max_remedy_statements)
      found_.back().remedies = {std::move(use)};
  }

  void check_remembered_corrections() {
    std::set<std::string> ids;
    for (const auto& x : how_.decisions())
      if (x.why == league::basis::remembered
          && (x.about == topic::cell || (x.about == topic::row && x.value == "skip")))
        ids.insert(
          x.subject.substr(0, x.about == topic::cell ? x.subject.rfind(':') : x.subject.size()));
    add(finding_group::values, "remembered-correction",
        rows_where([&ids](auto& x) { return ids.contains(x.row->id); }),
        phrase("check.remembered-correction",
               "The row is corrected or left out, as in an earlier import."));
  }

  /// Programs write 0-0 for matches that are still to come.
  void check_goalless_results() {
    league::calendar_date last_goal;
    const auto is_result = [](const grid_outcome& x) {
      return x.reason.empty() && x.match->counts()
             && x.match->status != league::match_status::awarded;
    };
    for (const auto& x : grid_)
      if (is_result(x) && x.match->full_time != league::score{})
        last_goal = std::max({last_goal, x.match->date, league::calendar_date{1, 1, 1}});
    if (auto rows = rows_where(
          [&](auto& x) { return is_result(x) && (!last_goal || x.match->date > last_goal); });
        rows.size() > 2)
      add(finding_group::statuses, "goalless-results", std::move(rows),
          phrase("check.goalless", "The last results are all 0-0, and count as draws. If these "
                                   "matches have not been played, remove their scores."));
  }

  /// Guesses that leave something out, or that give a status its meaning.
  void check_guess(const league::decision& x) {
    if (x.why != league::basis::guessed)
      return;
    if (x.about == topic::status) {
      add(finding_group::statuses, "doubtful-status",
          rows_where([&x](auto& y) { return y.row->status == x.subject && !is_unread_word(y); }),
          phrase("check.status", "{status}. {reason}",
                 {{"status", in_quotes(x.subject)}, {"reason", x.reason}}),
          meanings_of(x.subject));
    } else if (x.value == "skip" && x.about != topic::stage
               && x.reason.code() != "file.sheet-repeats") {
      const auto is_sheet = x.about == topic::sheet;
      found_.push_back(
        {is_sheet ? finding_group::values : finding_group::outcome,
         is_sheet ? "sheet-not-imported" : "cup-not-imported",
         phrase("check.skipped",
                "{sheet, select, true {The sheet } other {}}{name} is not imported. {reason}",
                {{"sheet", is_sheet}, {"name", in_quotes(x.subject)}, {"reason", x.reason}}),
         {},
         {{phrase("check.import-too", "Import {name}", {{"name", x.subject}}),
           {{x.about, x.subject, is_sheet ? "matches" : x.subject}}}}});
    }
  }

  void check_season(const imported_season& x) {
    const auto title = league::season_title(x.file.league, x.plan.season);
    if (const auto& kept = x.plan.report.kept; !kept.empty())
      found_.push_back(
        {finding_group::values, "league-value-kept",
         phrase("check.kept",
                "{season} keeps its own result or date, not the file's, for {matches, list}.",
                {{"season", title},
                 {"matches", league::first_few(kept, league::max_named_in_finding,
                                               std::mem_fn(&match_change::match))}})});
    for (const auto& note : x.file.notes)
      if (league::has_entry(" cup-file.walkover cup-file.awarded ", note.code()))
        found_.push_back(
          {finding_group::outcome,
           "tie-winner-not-stated",
           note,
           {},
           {{phrase("check.as-division", "Import {name} as a division", {{"name", x.file.league}}),
             {{topic::kind, x.file.league, "division"}}}}});
      else if (league::has_entry(assumptions, note.code()))
        found_.push_back({finding_group::outcome, "assumption", note});
    if (x.plan.cup && x.plan.season == league::unknown_season) {
      auto& added = found_.emplace_back(
        league::finding{finding_group::seasons, "assumption",
                        phrase("import.cup-without-season",
                               "The cup has no dates. Specify its season, such as 2026-27.")});
      // Kick-offs cannot be stored without a date.
      if (std::ranges::any_of(x.file.matches, [](auto& y) { return !y.time.empty(); })) {
        added.text = phrase("import.cup-without-dates",
                            "The cup has kick-offs but no dates. Put all matches on one date, or "
                            "give the date of the first round.");
        added.question = league::open_question{topic::start};
      }
    }
    if (invents_winner(x))
      found_.push_back(
        {finding_group::outcome, "winner-not-stated",
         phrase("check.winner",
                "{season} gets a winner, although the file does not call its last match the final. "
                "If the cup goes on, name the rounds or add the other ties.",
                {{"season", title}})});
  }

  void check_seasons() {
    add(finding_group::teams, "single-match-divisions", rows_where([this](const grid_outcome& x) {
          return x.season != nullptr && file_.seasons.size() > 1 && !x.season->plan.cup
                 && x.season->plan.planned.is_new && x.season->file.matches.size() == 1;
        }),
        phrase("check.single-match",
               "The match makes a division of its own. Check its competition."));
    std::map<std::string, std::set<std::string>> seasons;
    std::set<std::string> all;
    for (const auto& x : file_.seasons)
      all.insert(*seasons[x.file.competition].insert(x.plan.season).first);
    if (std::ranges::all_of(seasons, [&all](auto& x) { return x.second == all; }))
      return;
    auto& added = found_.emplace_back(league::finding{
      finding_group::seasons, "different-seasons",
      phrase("check.different-seasons",
             "The competitions of the file go into different seasons: {seasons, list}.",
             {{"seasons", league::first_few(std::vector(all.begin(), all.end()),
                                            league::max_named_in_finding)}})});
    for (const auto& key : all.size() > 2 ? decltype(all){} : all)
      added.remedies.push_back(
        {phrase("check.one-season", "Import all into {season}", {{"season", key}}),
         {{topic::season, "", key}}});
  }
};

} // namespace

std::vector<league::finding> check_outcome(const planned_file& file) {
  return outcome_checker{file}.check();
}

std::vector<league::statement> skip_partial_cups(const planned_file& file) {
  std::vector<league::statement> out;
  const auto& how = file.how;
  for (const auto& x : file.seasons) {
    if (!invents_winner(x) || !x.plan.planned.is_new || !x.file.cup->has_late_entrant
        || file.seasons.front().file.cup || how.find(topic::kind, x.file.league) != nullptr
        || league::stage_words::mentions(league::name_words(x.file.league),
                                         league::known_words{"single_match_cups"}))
      continue;
    for (const auto& made : how.decisions())
      if (made.about == topic::competition && made.value == x.file.league
          && how.find(made.about, made.subject) == nullptr)
        out.push_back({made.about, made.subject, "skip", true, league::basis::guessed,
                       phrase("check.partial-cup", "The file seems to have only some of the cup's "
                                                   "ties, which would give it a wrong winner.")});
  }
  return out;
}

} // namespace touchline::server
