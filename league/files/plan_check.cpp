#include "league/files/plan_check.hpp"

#include "league/file_errors.hpp"
#include "league/files/continued_season.hpp"
#include "league/files/stray_dates.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <set>
#include <tuple>

namespace touchline::league {

namespace {

using planned_rows = std::vector<const planned_row*>;

/// Days between a season and a file: more than a usual pause, and more than any winter break.
constexpr int clear_gap = 45;
constexpr int gap_between_years = 240;

/// A match that a file has within so many days of a played one is that match.
constexpr int nearby_days = 14;

constexpr std::string_view end_of_night = "06:00";

/// The first few items, and how many more there are.
template <class Items, class Describe>
std::vector<phrase> first_few(const Items& items, const Describe& describe) {
  std::vector<phrase> out;
  for (std::size_t i = 0; i < std::min(items.size(), max_named_in_finding); ++i)
    out.emplace_back(describe(items[i]));
  if (items.size() > out.size())
    out.push_back(more_items(items.size() - out.size()));
  return out;
}

class plan_checker {
public:
  plan_checker(const season_file& file, const planned_season& plan, const check_context& context)
    : file_{file},
      plan_{plan},
      context_{context},
      after_{plan.season.matches} {
    for (const auto& row : plan.rows) {
      own_dates_.add(row.match.date);
      if (!row.stored)
        after_.push_back(row.match);
      else if (row.has_new_slot)
        after_[*row.stored] = row.match;
    }
  }

  std::vector<finding> check() {
    if (!check_other_season())
      check_dates();
    check_repeated_season();
    check_kick_offs();
    if (!plan_.is_cup) {
      check_meetings();
      check_rare_teams();
    }
    check_dropped_scores();
    return std::move(found_);
  }

private:
  template <class Test>
  planned_rows rows_where(const Test& test) const {
    planned_rows out;
    for (const auto& row : plan_.rows)
      if (test(row))
        out.push_back(&row);
    return out;
  }

  /// Null for a new match.
  const plain_match* stored(const planned_row& row) const {
    return row.stored ? &plan_.season.matches[*row.stored] : nullptr;
  }

  /// How many days a row moves a stored match.
  int distance(const planned_row& row) const {
    const auto* before = stored(row);
    return before != nullptr && row.has_new_slot && row.match.date && before->date
             ? std::abs(days_from(before->date, row.match.date))
             : 0;
  }

  /// Whether a row was taken for a played match, but looks like a further meeting of its teams.
  bool is_further_meeting(const planned_row& row) const {
    return distance(row) > nearby_days && stored(row)->result
           && stored(row)->result != row.match.result && stored(row)->date < own_dates_.first;
  }

  std::vector<phrase> named(const planned_rows& rows) const {
    return first_few(rows, [this](const planned_row* row) {
      const auto& x = row->match;
      return phrase("check.row",
                    "{home} v {away}{dated, select, true { on {date, date}} other {}}"
                    "{timed, select, true { at {time}} other {}} in {place}",
                    {{"home", plan_.names.at(x.home)},
                     {"away", plan_.names.at(x.away)},
                     {"dated", static_cast<bool>(x.date)},
                     {"date", x.date.to_string()},
                     {"timed", !x.time.empty()},
                     {"time", x.time},
                     {"place", place_phrase(row->place)}});
    });
  }

  std::string title() const { return file_.league + ' ' + plan_.season.key; }

  void add(const char* code, phrase text, std::optional<open_question> question = {}) {
    found_.push_back({code, std::move(text), std::move(question)});
  }

  void add_outside(phrase text, bool asks) {
    constexpr auto code = "dates-outside-season";
    add(code, std::move(text),
        asks ? std::optional{open_question{topic::accept, code, {}, {"yes"}}} : std::nullopt);
  }

  /// Finds another year's file that would be imported into an existing season.
  bool check_other_season() {
    const auto known = span_of(plan_.season.matches);
    const auto is_new_date = [](const planned_row& x) { return x.has_new_slot && x.match.date; };
    const auto dated = rows_where(is_new_date);
    if (dated.empty() || !known.first || known.gap_to(own_dates_) <= clear_gap
        || known.days_with(own_dates_) < nearly_a_year)
      return false;
    const auto replacing = rows_where([this](const planned_row& x) {
      return distance(x) >= gap_between_years || (distance(x) > 0 && stored(x)->result);
    });
    if (known.gap_to(own_dates_) < gap_between_years && 2 * replacing.size() <= dated.size())
      return false;
    add_outside(phrase("check.other-season",
                       "{season} has matches from {first, date} to {last, date}, but all dates in "
                       "the file are outside that period: {rows, list}. Choose another season, or "
                       "correct the dates.",
                       {{"season", title()},
                        {"first", known.first.to_string()},
                        {"last", known.last.to_string()},
                        {"rows", named(dated)}}),
                true);
    return true;
  }

  /// A cup's first or last round may really be played a year from the others.
  bool are_outer_rounds(const planned_rows& strays) const {
    const auto goes_back = [](const planned_row& a, const planned_row& b) {
      return a.match.date && b.match.date && days_from(b.match.date, a.match.date) >= half_a_year;
    };
    return plan_.is_cup && std::ranges::adjacent_find(plan_.rows, goes_back) == plan_.rows.end()
           && std::ranges::all_of(strays, [this](const planned_row* x) {
                return std::abs(x->match.date.year - file_.start_year) <= 2;
              });
  }

  void check_dates() {
    std::vector<calendar_date> dates;
    for (const auto& x : after_)
      if (x.date)
        dates.push_back(x.date);
    const auto usual = find_usual_dates(std::move(dates));
    const auto strays = rows_where([&usual](const planned_row& x) {
      const auto& date = x.match.date;
      return x.has_new_slot && date && (date < usual.span.first || date > usual.span.last);
    });
    if (!strays.empty()) {
      const auto is_far = [&usual](const planned_row* x) {
        return usual.span.gap_to({x->match.date, x->match.date}) >= half_a_year;
      };
      add_outside(phrase("check.stray-dates",
                         "{season} runs from {first, date} to {last, date}, except for {rows, "
                         "list}. Check the year.",
                         {{"season", title()},
                          {"first", usual.span.first.to_string()},
                          {"last", usual.span.last.to_string()},
                          {"rows", named(strays)}}),
                  usual.has_wrong_years && std::ranges::any_of(strays, is_far)
                    && !are_outer_rounds(strays));
      return;
    }
    // A cup is often named after the year of its final, long after its first round.
    const auto outside = rows_where([&](const planned_row& x) {
      return plan_.is_new && x.match.date
             && !fits_season_key(plan_.is_cup ? usual.span.last : x.match.date, plan_.season.key,
                                 usual.span);
    });
    if (!outside.empty())
      add_outside(
        phrase("check.dates-outside-season",
               "The season {season} does not fit the {count, plural, one {date} other "
               "{dates}} of {rows, list}. Check the season and the dates.",
               {{"season", title()}, {"count", outside.size()}, {"rows", named(outside)}}),
        false);
  }

  void check_repeated_season() {
    const auto* other = plan_.is_new ? repeated_season(after_, context_.other_seasons) : nullptr;
    if (other == nullptr)
      return;
    open_question question{topic::season, file_.season_subject, {}, {other->key, plan_.season.key}};
    add("repeated-season",
        phrase("check.repeated-season",
               "The new season {season} repeats the results of season {other}. If they are the "
               "same season, import the file into {other}.",
               {{"season", title()}, {"other", other->key}}),
        context_.is_season_stated ? std::nullopt : std::optional{std::move(question)});
  }

  void check_kick_offs() {
    const auto at_night = rows_where([](const planned_row& x) {
      return x.has_new_slot && !x.match.time.empty() && x.match.time < end_of_night;
    });
    if (!at_night.empty())
      add("kick-off-at-night",
          phrase("check.night",
                 "{count, plural, one {A match kicks} other {# matches kick}} off at night: {rows, "
                 "list}. Use the 24-hour clock, and check the time zone.",
                 {{"count", at_night.size()}, {"rows", named(at_night)}}));
    if (!context_.finds_clashes)
      return;
    // A tournament has several matches a day, often without their times.
    const auto has_slot = [this](const plain_match& x) {
      return x.date && !x.is_off && (!plan_.is_cup || !x.time.empty());
    };
    std::map<std::tuple<std::string_view, calendar_date, std::string_view>, std::size_t> booked;
    for (const auto& x : after_)
      if (has_slot(x)) {
        ++booked[{x.home, x.date, x.time}];
        ++booked[{x.away, x.date, x.time}];
      }
    const auto clashing = rows_where([&](const planned_row& row) {
      const auto& x = row.match;
      return row.has_new_slot && has_slot(x)
             && (booked[{x.home, x.date, x.time}] > 1 || booked[{x.away, x.date, x.time}] > 1);
    });
    if (!clashing.empty())
      add("team-plays-twice",
          phrase("check.plays-twice",
                 "A team has two matches at once: {rows, list}. Check the dates, times and teams.",
                 {{"rows", named(clashing)}}));
  }

  void check_meetings() {
    const auto allowed = plan_.season.meetings;
    if (allowed == 0)
      return;
    std::map<std::pair<std::string_view, std::string_view>, std::size_t> met;
    const auto meet = [&met](const plain_match& x) {
      return met[std::minmax<std::string_view>(x.home, x.away)] += x.is_off ? 0 : 1;
    };
    std::ranges::for_each(plan_.season.matches, meet);
    std::size_t lost = 0;
    const auto surplus = rows_where([&](const planned_row& x) {
      const auto is_surplus
        = x.stored ? is_further_meeting(x) : meet(x.match) > allowed && !x.match.is_off;
      lost += is_surplus && (x.stored || plan_.season.is_complete) ? 1 : 0;
      return is_surplus;
    });
    std::vector<phrase> duplicates;
    for (const auto& x : file_.left_out)
      if (x.code == import_code::duplicate_fixture && plan_.is_new)
        duplicates.push_back(x.place);
    const auto fresh = rows_where([](const planned_row& x) { return x.has_new_slot; }).size();
    lost += duplicates.size();
    constexpr std::size_t tenth = 10;
    const auto loses_many = lost >= 3 && lost * tenth >= fresh;
    if (surplus.empty() && !loses_many)
      return;
    open_question question{topic::meetings, file_.league, {}, {"1", "2", "3", "4"}};
    add(
      "too-many-meetings",
      phrase("check.meetings",
             "In {season}, teams play each other {count, plural, one {once} =2 {twice} other {# "
             "times}}, but the file has further meetings: {rows, list}. Set how often teams "
             "meet, or remove these matches.",
             {{"season", title()},
              {"count", allowed},
              {"rows", surplus.empty() ? first_few(duplicates, std::identity{}) : named(surplus)}}),
      loses_many && !context_.are_meetings_stated ? std::optional{std::move(question)}
                                                  : std::nullopt);
  }

  void check_rare_teams() {
    std::map<std::string_view, std::size_t> matches;
    for (const auto& x : after_) {
      ++matches[x.home];
      ++matches[x.away];
    }
    std::vector<std::size_t> counts;
    counts.reserve(matches.size());
    for (const auto& [team, count] : matches)
      counts.push_back(count);
    std::ranges::sort(counts);
    const auto usual = counts.empty() ? 0 : counts[counts.size() / 2];
    std::vector<std::string> teams;
    std::set<std::string_view> seen;
    const auto rows = rows_where([&](const planned_row& x) {
      auto has_rare_team = false;
      for (const auto* team : {&x.match.home, &x.match.away})
        if (const auto own = matches[*team];
            !x.stored && own <= 2 && usual > 3 && usual >= 3 * own) {
          has_rare_team = true;
          if (seen.insert(*team).second)
            teams.push_back(plan_.names.at(*team));
        }
      return has_rare_team;
    });
    if (!rows.empty())
      add("rare-team",
          phrase("check.rare-team",
                 "{teams, list} {count, plural, one {appears} other {appear}} only once or twice, "
                 "while most teams have {usual} matches: {rows, list}. Check the spelling, and "
                 "whether these matches belong to this division.",
                 {{"teams", first_few(teams, std::identity{})},
                  {"count", teams.size()},
                  {"usual", usual},
                  {"rows", named(rows)}}));
  }

  void check_dropped_scores() {
    const auto shoot_outs = rows_where([this](const planned_row& x) {
      return x.drops_shoot_out && (!x.stored || !stored(x)->result);
    });
    if (!shoot_outs.empty())
      add("shoot-out-without-rule",
          phrase("check.shoot-outs",
                 "{count, plural, one {A league match has a shoot-out, but counts as a draw} other "
                 "{# league matches have shoot-outs, but count as draws}}: {rows, list}. To reward "
                 "shoot-outs, set their points in the season's rules{hint, api}.",
                 {{"count", shoot_outs.size()},
                  {"rows", named(shoot_outs)},
                  {"hint", R"(, for example {"points": {"win": 3, "draw": 1, "shootout_win": 2, )"
                           R"("shootout_loss": 1}} in a --rules file)"}}));
    const auto scores = rows_where(
      [this](const planned_row& x) { return x.drops_score && (!x.stored || !stored(x)->is_off); });
    if (!scores.empty())
      add("score-does-not-count",
          phrase("check.dropped-scores",
                 "{count, plural, one {A score does not count, because the match is} other {# "
                 "scores do not count, because the matches are}} marked as abandoned or cancelled: "
                 "{rows, list}. If a result stands, remove its status.",
                 {{"count", scores.size()}, {"rows", named(scores)}}));
  }

  const season_file& file_;
  const planned_season& plan_;
  const check_context& context_;
  /// The season's matches after the import.
  std::vector<plain_match> after_;
  date_span own_dates_;
  std::vector<finding> found_;
};

} // namespace

std::vector<finding> check_plan(const season_file& file, const planned_season& plan,
                                const check_context& context) {
  return plan_checker{file, plan, context}.check();
}

std::vector<finding> check_row_counts(std::size_t imported, std::size_t faulty) {
  if (faulty <= imported)
    return {};
  return {{"most-rows-left-out",
           phrase("check.most-rows-left-out",
                  "Most of the file is left out: {faulty} of {all} rows. Check that the columns "
                  "and dates were read correctly.",
                  {{"faulty", faulty}, {"all", faulty + imported}})}};
}

phrase warning_phrase(const phrase& text) {
  return phrase("import.warning", "Warning: {warning}", {{"warning", text}});
}

std::vector<phrase> ask_or_warn(std::vector<finding> findings, interpretation& how) {
  std::vector<phrase> warnings;
  for (auto& x : findings) {
    if (x.question) {
      // Accepting one file says nothing about the next.
      const auto* said = how.find(topic::accept, x.code);
      if (said == nullptr || said->is_remembered
          || how.decide({topic::accept, x.code, "", basis::stated, {"yes"}}) != "yes") {
        x.question->text = std::move(x.text);
        how.ask(std::move(*x.question));
        continue;
      }
    }
    warnings.push_back(warning_phrase(x.text));
  }
  return warnings;
}

} // namespace touchline::league
