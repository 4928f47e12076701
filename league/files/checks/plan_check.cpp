#include "league/files/checks/plan_check.hpp"

#include "league/files/checks/checked_plan.hpp"
#include "league/files/checks/continued_season.hpp"
#include "league/files/seasons/repeated_matches.hpp"

#include <algorithm>
#include <ranges>
#include <set>
#include <tuple>

namespace touchline::league {

namespace {

/// A match that a file has within so many days of a played one is that match.
constexpr int nearby_days = 14;

constexpr std::string_view end_of_night = "06:00";

class plan_checker {
public:
  plan_checker(const season_file& file, const planned_season& plan, const check_context& context)
    : view_{file, plan},
      file_{file},
      plan_{plan},
      context_{context} {}

  std::vector<finding> check() {
    // The other checks would only find its consequences.
    if (auto other = check_other_season(view_))
      return {std::move(*other)};
    if (auto dates = check_dates(view_))
      found_.push_back(std::move(*dates));
    check_repeated_season();
    check_kick_offs();
    if (!plan_.is_cup) {
      check_meetings();
      check_length();
      check_sides();
    }
    std::ranges::move(check_teams(view_, context_.settled_names), std::back_inserter(found_));
    check_shoot_outs();
    return std::move(found_);
  }

private:
  /// Whether a row was taken for a played match, but looks like a further meeting of its teams.
  bool is_further_meeting(const planned_row& row) const {
    return view_.distance(row) > nearby_days && view_.stored(row)->result
           && view_.stored(row)->result != row.match.result
           && view_.stored(row)->date < view_.own_dates.first;
  }

  finding& add(finding_group group, const char* code, phrase text, const planned_rows& rows = {}) {
    return found_.emplace_back(checked_plan::found(group, code, std::move(text), rows));
  }

  void check_repeated_season() {
    const auto* other
      = plan_.is_new ? repeated_season(view_.after, context_.other_seasons) : nullptr;
    if (other == nullptr)
      return;
    open_question question{topic::season, file_.season_subject, {}, {other->key, plan_.season.key}};
    add(finding_group::seasons, "repeated-season",
        phrase("check.repeated-season",
               "The new season {season} repeats the results of season {other}. If they are the "
               "same season, import the file into {other}.",
               {{"season", view_.title()}, {"other", other->key}}))
      .question
      = context_.is_season_stated ? std::nullopt : std::optional{std::move(question)};
  }

  /// Finds rows that seem to have the home and away teams of a fixture the wrong way round.
  void check_sides() {
    std::set<std::tuple<calendar_date, std::string_view, std::string_view>> open;
    for (const auto& x : std::span{view_.after}.first(plan_.season.matches.size()))
      if (x.date && !x.result && !x.is_off)
        open.emplace(x.date, x.home, x.away);
    for (const auto& x : plan_.rows)
      open.erase({x.match.date, x.match.home, x.match.away});
    for (const auto& row : plan_.rows)
      if (const auto& x = row.match; row.has_new_slot && open.contains({x.date, x.away, x.home})) {
        remedy turned{phrase("check.swap-teams", "Swap the teams"),
                      {{topic::cell, row.id + ":home", plan_.names.at(x.away)},
                       {topic::cell, row.id + ":away", plan_.names.at(x.home)}}};
        if (x.result)
          turned.statements.push_back(
            {topic::cell, row.id + ":score",
             std::to_string(x.result->away) + '-' + std::to_string(x.result->home)});
        add(finding_group::teams, "teams-reversed",
            phrase("check.teams-reversed",
                   "{rows, list} is imported as the return match, because the fixture on that date "
                   "has the other team at home.",
                   {{"rows", view_.named({&row})}}),
            {&row})
          .remedies
          = {std::move(turned)};
      }
  }

  void check_kick_offs() {
    const auto at_night = view_.rows_where([](const planned_row& x) {
      return x.has_new_slot && !x.match.time.empty() && x.match.time < end_of_night;
    });
    if (!at_night.empty())
      add(finding_group::seasons, "kick-off-at-night",
          phrase("check.night",
                 "{count, plural, one {A match kicks} other {# matches kick}} off at night: {rows, "
                 "list}. Use the 24-hour clock, and check the time zone.",
                 {{"count", at_night.size()}, {"rows", view_.named(at_night)}}),
          at_night);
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
    const auto surplus = view_.rows_where([&](const planned_row& x) {
      const auto is_surplus
        = x.stored ? is_further_meeting(x) : meet(x.match) > allowed && !x.match.is_off;
      lost += is_surplus && (x.stored || plan_.season.is_complete) ? 1U : 0U;
      return is_surplus;
    });
    const auto duplicates
      = std::span{file_.surplus_meetings}.first(plan_.is_new ? file_.surplus_meetings.size() : 0);
    const auto fresh = view_.rows_where([](const planned_row& x) { return x.has_new_slot; }).size();
    lost += duplicates.size();
    constexpr std::size_t tenth = 10;
    const auto loses_many = lost >= 3 && lost * tenth >= fresh;
    if (surplus.empty() && !loses_many)
      return;
    open_question question{topic::meetings, file_.league, {}, {"1", "2", "3", "4"}};
    add(finding_group::seasons, "too-many-meetings",
        phrase("check.meetings",
               "In {season}, teams play each other {count, plural, one {once} =2 {twice} other {# "
               "times}}, but the file has further meetings: {rows, list}. Set how often teams "
               "meet, or remove these matches.",
               {{"season", view_.title()},
                {"count", allowed},
                {"rows", surplus.empty() ? first_few(duplicates, max_named_in_finding, place_phrase)
                                         : view_.named(surplus)}}),
        surplus)
      .question
      = loses_many && !context_.are_meetings_stated ? std::optional{std::move(question)}
                                                    : std::nullopt;
  }

  /// Compares how often the teams are to meet with how often they do in the list.
  void check_length() {
    std::map<std::pair<std::string_view, std::string_view>, std::size_t> met;
    for (const auto& x : view_.after)
      ++met[std::minmax<std::string_view>(x.home, x.away)];
    const auto teams = plan_.names.size();
    const auto allowed = plan_.season.meetings;
    if (met.empty() || 2 * met.size() < teams * (teams - 1) || allowed == 0
        || context_.are_meetings_stated || !file_.exported.empty() || plan_.season.is_complete)
      return;
    const auto [least, most] = std::ranges::minmax(met | std::views::values);
    if (most < allowed && plan_.is_new && teams > 2)
      add(
        finding_group::seasons, "more-meetings",
        phrase(
          "check.more-meetings",
          "In {season}, teams are expected to meet {allowed, plural, =2 {twice} other {# times}}, "
          "but in the file they meet only {count, plural, one {once} =2 {twice} other {# times}}.",
          {{"season", view_.title()}, {"allowed", allowed}, {"count", most}}))
        .remedies
        = {meeting_remedy(file_, most)};
    if (least < allowed
        || !std::ranges::all_of(view_.after, [](auto& x) { return x.result.has_value(); }))
      return;
    auto& end = add(finding_group::outcome, "season-ends",
                    phrase("check.season-ends",
                           "{season} ends with these results, because all teams have met {count, "
                           "plural, one {once} =2 {twice} other {# times}} and no fixture remains.",
                           {{"season", view_.title()}, {"count", allowed}}));
    for (auto times = allowed + 1; times <= max_file_meetings; ++times)
      end.remedies.push_back(meeting_remedy(file_, times));
  }

  void check_shoot_outs() {
    const auto shoot_outs = view_.rows_where([this](const planned_row& x) {
      return x.drops_shoot_out && (!x.stored || !view_.stored(x)->result);
    });
    if (!shoot_outs.empty())
      add(finding_group::values, "shoot-out-without-rule",
          phrase("check.shoot-outs",
                 "{count, plural, one {A league match has a shoot-out, but counts as a draw} other "
                 "{# league matches have shoot-outs, but count as draws}}: {rows, list}. To reward "
                 "shoot-outs, set their points in the season's rules{hint, api}.",
                 {{"count", shoot_outs.size()},
                  {"rows", view_.named(shoot_outs)},
                  {"hint", R"(, for example {"points": {"win": 3, "draw": 1, "shootout_win": 2, )"
                           R"("shootout_loss": 1}} in a --rules file)"}}),
          shoot_outs);
  }

  checked_plan view_;
  const season_file& file_;
  const planned_season& plan_;
  const check_context& context_;
  std::vector<finding> found_;
};

} // namespace

checked_plan::checked_plan(const season_file& of_file, const planned_season& planned)
  : file{of_file},
    plan{planned},
    after{plan.season.matches} {
  for (const auto& row : plan.rows) {
    own_dates.add(row.match.date);
    if (!row.stored)
      after.push_back(row.match);
    else if (row.has_new_slot)
      after[*row.stored] = row.match;
    else if (row.match.result)
      after[*row.stored].result = row.match.result;
  }
}

std::vector<phrase> checked_plan::named(const planned_rows& rows) const {
  return first_few(rows, max_named_in_finding, [this](const planned_row* row) {
    const auto& x = row->match;
    return phrase("check.row",
                  "{home} v {away}{dated, select, true { on {date, date}} other {}}"
                  "{timed, select, true { at {time}} other {}} in {place}",
                  {{"home", plan.names.at(x.home)},
                   {"away", plan.names.at(x.away)},
                   {"dated", static_cast<bool>(x.date)},
                   {"date", x.date.to_string()},
                   {"timed", !x.time.empty()},
                   {"time", x.time},
                   {"place", place_phrase(row->place)}});
  });
}

finding checked_plan::found(finding_group group, const char* code, phrase text,
                            const planned_rows& rows) {
  finding out{group, code, std::move(text)};
  std::ranges::transform(rows, std::back_inserter(out.rows), [](auto* x) { return x->place; });
  return out;
}

std::vector<finding> check_plan(const season_file& file, const planned_season& plan,
                                const check_context& context) {
  return plan_checker{file, plan, context}.check();
}

std::vector<finding> check_clashes(const season_file& file, const planned_season& plan,
                                   bool only_played) {
  const checked_plan view{file, plan};
  // A tournament has several matches a day, often without their times.
  const auto has_slot = [&](const plain_match& x) {
    const auto needs_time = plan.is_cup || only_played;
    return x.date && !x.is_off && (!needs_time || !x.time.empty()) && (x.result || !only_played);
  };
  std::map<std::tuple<std::string_view, calendar_date, std::string_view>, std::size_t> booked;
  for (const auto& x : view.after)
    if (has_slot(x)) {
      ++booked[{x.home, x.date, x.time}];
      ++booked[{x.away, x.date, x.time}];
    }
  const auto clashing = view.rows_where([&](const planned_row& row) {
    const auto& x = row.match;
    return row.has_new_slot && has_slot(x)
           && (booked[{x.home, x.date, x.time}] > 1 || booked[{x.away, x.date, x.time}] > 1);
  });
  if (clashing.empty())
    return {};
  return {checked_plan::found(
    finding_group::teams, "team-plays-twice",
    phrase("check.plays-twice",
           "A team has two matches at once: {rows, list}. Check the dates, times and teams.",
           {{"rows", view.named(clashing)}}),
    clashing)};
}

std::set<file_place> find_distinct_rows(const season_file& file, const planned_season& plan) {
  if (file.repeats.empty())
    return {};
  std::set<std::tuple<std::string, std::string, calendar_date>> fixtures;
  for (const auto& x : plan.season.matches)
    fixtures.emplace(x.home, x.away, x.date);
  // Only the plan's rows have the keys that the league uses for the teams.
  std::map<file_place, const plain_match*> rows;
  for (const auto& x : plan.rows)
    rows.emplace(x.place, &x.match);
  std::map<std::pair<team_index, team_index>, const plain_match*> pairings;
  for (const auto& x : file.matches)
    if (const auto row = rows.find(x.place); row != rows.end())
      pairings.emplace(std::pair{x.home, x.away}, row->second);
  const auto is_listed = [&](const season_match& x) {
    const auto at = pairings.find({x.home, x.away});
    return at != pairings.end() && fixtures.contains({at->second->home, at->second->away, x.date});
  };
  std::set<file_place> out;
  for (const auto& [first, second] : file.repeats)
    if (is_listed(first) && is_listed(second))
      out.insert({first.place, second.place});
  return out;
}

remedy meeting_remedy(const season_file& file, std::size_t times) {
  return {phrase("check.meet-times",
                 "Teams meet {count, plural, one {once} =2 {twice} other {# times}}",
                 {{"count", times}}),
          {{topic::meetings, file.league, std::to_string(times)}}};
}

phrase warning_phrase(const phrase& text) {
  return phrase("import.warning", "Warning: {warning}", {{"warning", text}});
}

} // namespace touchline::league
