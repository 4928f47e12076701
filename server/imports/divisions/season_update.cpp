#include "server/imports/divisions/season_update.hpp"

#include "actors/league/season_rules.hpp"
#include "league/cup_files/cup_layout.hpp"
#include "server/imports/cups/cup_matching.hpp"
#include "server/imports/divisions/update_draft.hpp"
#include "server/imports/import_rules.hpp"
#include "server/imports/local_times.hpp"
#include "server/imports/planned_rows.hpp"
#include "server/imports/reports/report_phrases.hpp"
#include "server/seasons/season_messages.hpp"

#include <algorithm>
#include <utility>

namespace touchline::server {

namespace {

using league::season_match;

/// The same match seen from the other side. Its ground and pitch are those of the former home team.
void swap_sides(season_match& match) {
  if (match.awarded_level())
    match.awarded_to = league::award::away;
  league::exchange_sides(match);
  match.ground.clear();
  match.pitch.clear();
}

/// A season on points per game is over: what was not played will not be.
void skip_unplayed_matches(update_draft& draft) {
  const auto why = phrase(
    "import.skipped-points-per-game",
    "The season is decided on points per game, so matches without a result are not played.");
  for (const auto& x : draft.file.matches)
    if (!x.counts())
      draft.skip(x, why);
  std::erase_if(draft.file.matches, [](auto& x) { return !x.counts(); });
}

void describe_season(update_draft& draft, const import_target& target) {
  if (draft.known.list)
    draft.season = *draft.known.list;
  else
    *draft.season.mutable_rules() = to_season_rules(draft.file, target.rules);
  for (const auto& x : draft.file.teams)
    if (!actors::index_of_team(draft.season.teams(), x.key)) {
      auto& team = *draft.season.add_teams();
      team.set_team(x.key);
      team.set_name(x.name);
    }
}

/// Takes the matches out of the file that wait until the league has divided the season.
std::vector<season_match> take_later_matches(update_draft& draft) {
  std::vector<season_match> later;
  if (!draft.awaits_split())
    return later;
  const auto is_later = [](const season_match& x) { return x.split_part > 0; };
  std::ranges::copy_if(draft.file.matches, std::back_inserter(later), is_later);
  std::erase_if(draft.file.matches, is_later);
  return later;
}

void announce_later_matches(update_draft& draft, const std::vector<season_match>& later) {
  match_planner planner{draft.season, draft.known, false, draft.out};
  for (const auto& x : later) {
    draft.out.waiting.emplace_back(
      x.place, phrase("import.skipped-after-split",
                      "Matches after the split wait until every match before it has a result."));
    const auto update = planner.merge(x, match_to_draw({x, draft.teams_of(x)}), {.is_new = true});
    planner.announce(update);
    *draft.out.after.add_fixtures() = update.merged;
  }
}

/// The next step plans the file again, if the season has drawn matches by then.
void plan_next_step(update_draft& draft, const league::season_file& file,
                    const import_target& target, size_t after_split) {
  auto& out = draft.out;
  auto choice = draft.choice;
  // The new teams are the league's by then.
  std::erase_if(choice.teams, [](auto& x) { return x.second.empty(); });
  season_update last;
  last.waiting = out.waiting;
  if (after_split > 0)
    last.report.notes.push_back(
      phrase("import.after-split",
             "{count, plural, one {# match after the split is} other {# matches after the split "
             "are}} skipped until every match before the split has a result.",
             {{"count", after_split}}));
  out.next = [=, name = out.record.file(), count = out.fixtures_after](const known_season& known) {
    const auto has_drawn = known.imports && std::cmp_greater(known.imports->fixtures_size(), count);
    return has_drawn ? plan_update(file, target, known, choice, name, count) : last;
  };
}

void read_fixtures(update_draft& draft) {
  if (const auto& stored = draft.known.imports)
    draft.fixtures.assign(stored->fixtures().begin(), stored->fixtures().end());
  draft.known_count = draft.fixtures.size();
  // New ones are added to them, and nothing may move.
  draft.fixtures.reserve(draft.known_count + draft.file.matches.size()
                         + draft.file.play_offs.size());
}

/// A result without a day is that of the one match which the league has of these hosts and
/// visitors.
void leave_out_results_without_day(update_draft& draft) {
  const auto has_day = [](const season_match& x) { return static_cast<bool>(x.date); };
  if (!draft.file.exported.empty()
      || (!draft.known.list && !std::ranges::any_of(draft.file.matches, has_day)))
    return;
  std::map<std::pair<std::string, std::string>, std::vector<const Fixture*>> hosted;
  for (const auto& x : draft.fixtures)
    if (is_league_match(x) && x.state() != REMOVED)
      hosted[{x.home(), x.away()}].push_back(&x);
  std::erase_if(draft.file.matches, [&](const season_match& match) {
    if (match.date || !match.counts())
      return false;
    const auto& known = hosted[draft.teams_of(match)];
    if (known.size() == 1 && !known.front()->date().empty())
      return false;
    const auto why = known.size() > 1 ? phrase("import.undated-result-ambiguous",
                                               "This result has no date, and the fixture list "
                                               "has more than one such match. Add the date.")
                                      : phrase("import.undated-result",
                                               "This result has no date, and the fixture list "
                                               "has no date for the match. Add the date.");
    leave_out_row(match, league::import_code::missing_field, why, draft.out);
    return true;
  });
}

void find_matches(update_draft& draft) {
  for (auto at : match_fixtures(draft.file, draft.fixtures, draft.season.rules()))
    draft.fixture_of.push_back(at ? &draft.fixtures[*at] : nullptr);
  // The league's reversal stands against a file that still has the match as it was listed.
  for (size_t i = 0; i < draft.file.matches.size(); ++i)
    if (auto& match = draft.file.matches[i];
        draft.is_exchanged(i) && draft.fixture_of[i]->reversed()) {
      const auto listed
        = match_title(draft.season.teams(), match_to_draw({match, draft.teams_of(match)}));
      swap_sides(match);
      draft.out.report.notes.push_back(phrase(
        "import.reversed", "{listed} has been reversed, so it is imported as {match}.",
        {{"listed", listed}, {"match", match_title(draft.season.teams(), *draft.fixture_of[i])}}));
    }
}

/// Call it before the stored matches are changed.
void describe_plan(update_draft& draft, const std::vector<season_match>& later) {
  row_planner rows{draft.out.season, draft.known, draft.season};
  for (size_t i = 0; i < draft.file.matches.size(); ++i)
    rows.add(draft.file.matches[i], draft.teams_of(draft.file.matches[i]), draft.fixture_of[i]);
  for (const auto& x : later)
    rows.add(x, draft.teams_of(x), nullptr);
  draft.out.planned = std::move(rows).take();
  draft.out.planned.season.is_complete = draft.is_over();
}

void describe_outcome(update_draft& draft) {
  auto& list = draft.out.after = draft.season;
  std::map<uint32_t, Fixture> matches;
  for (auto& x : *list.mutable_fixtures())
    matches[x.number()] = std::move(x);
  for (const auto& x : draft.out.merged)
    if (auto& match = matches[x.number()] = x; match.state() == POSTPONED)
      match.clear_date();
  list.clear_fixtures();
  for (auto& [number, x] : matches)
    if (x.state() != REMOVED)
      *list.add_fixtures() = std::move(x);
}

} // namespace

tl::expected<import_target, phrase> target_of(const league::season_file& file,
                                              const import_choice& choice) {
  auto rules = league::rules_for(file, choice.rules);
  if (!rules)
    return tl::unexpected{rules.error().message};
  auto telling = choice.rules;
  if (!choice.own_league)
    telling.rule_set.clear();
  auto own = league::rules_for(file, telling);
  auto key = choice.league;
  if (key.empty() && file.cup)
    key = file.cup->division;
  if (key.empty())
    key = league_key(file, telling, own ? *own : *rules);
  return import_target{std::move(key), choice.season.empty() ? file.season : choice.season,
                       std::move(*rules)};
}

season_update plan_update(const league::season_file& file, const import_target& target,
                          const known_season& known, const import_choice& choice,
                          const std::string& file_name, uint32_t planned_count) {
  update_draft draft{file, known, choice, planned_count};
  add_departed_teams(draft.file);
  auto& out = draft.out = begin_plan(draft.file, target, known, choice, file_name);
  if (target.rules.points_per_game)
    skip_unplayed_matches(draft);
  if (!out.report.questions.empty())
    return std::move(out);
  read_fixtures(draft);
  leave_out_results_without_day(draft);
  describe_season(draft, target);
  plan_rules(draft);
  const auto zone = actors::time_zone_of(draft.season.rules());
  to_local_times(draft.file.play_offs, zone);
  if (!to_local_times(draft.file.matches, zone))
    out.report.notes.push_back(reported_no_time_zone());
  const auto later = take_later_matches(draft);
  find_matches(draft);
  describe_plan(draft, later);
  plan_matches(draft);
  describe_outcome(draft);
  announce_later_matches(draft, later);
  for (auto& x : missing_matches(draft.fixtures, draft.season))
    out.report.notes.push_back(
      phrase("import.missing-match",
             "{match} is missing from the fixture list. The season cannot be completed without it.",
             {{"match", x}}));
  out.fixtures_after = static_cast<uint32_t>(draft.fixtures.size());
  if (!out.waiting.empty())
    plan_next_step(draft, file, target, later.size());
  return std::move(out);
}

} // namespace touchline::server
