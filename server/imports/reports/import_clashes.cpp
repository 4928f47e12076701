// Warnings about the double bookings of an import. Declared in import_check.hpp.
#include "league/files/checks/plan_check.hpp"
#include "messages/league/pyramid.hpp"
#include "server/imports/import_check.hpp"
#include "server/seasons/clash_warnings.hpp"
#include "server/seasons/league_season.hpp"

#include <map>

namespace touchline::nodes {

namespace {

/// Changes a division's stored list as an import would.
void apply_merged(const season_update& update, FixtureList& list) {
  if (const auto* posted = update.list())
    *list.mutable_teams() = posted->teams();
  std::map<uint32_t, Fixture> matches;
  for (auto& x : *list.mutable_fixtures())
    matches[x.number()] = std::move(x);
  for (const auto& x : update.merged)
    if (auto& match = matches[x.number()] = x; match.state() == POSTPONED)
      match.clear_date();
  list.clear_fixtures();
  for (auto& [number, x] : matches)
    if (x.state() != REMOVED)
      *list.add_fixtures() = std::move(x);
}

std::vector<Clash> previewed_clashes(league_access& access, const season_update& update,
                                     changed_matches changed) {
  auto focus = focus_on(changed);
  for (const auto& x : update.merged) {
    auto& match = focus.matches.emplace_back();
    match.set_league(update.league);
    *match.mutable_after() = x;
  }
  auto season = read_league_season(access, changed.pyramid, changed.season, focus);
  if (!season)
    return {unchecked_warning()};
  auto& entry = division_in(*season, update.league);
  entry.mutable_division()->set_name(update.league_name);
  apply_merged(update, *entry.mutable_list());
  changed.is_preview = true;
  return clashes_after(std::move(*season), changed);
}

} // namespace

void add_clash_notes(league_access& access, season_update& update, bool is_preview) {
  auto& report = update.report;
  const auto is_undo = update.record.import().empty();
  if (!report.questions.empty() || (!is_undo && report.new_matches.empty() && report.moved.empty()))
    return;
  const changed_matches changed{.pyramid = std::string{pyramid_of(update.league)},
                                .season = update.season,
                                .divisions = {update.league}};
  for (const auto& x : is_preview ? previewed_clashes(access, update, changed)
                                  : read_clash_warnings(access, changed))
    report.notes.push_back(league::warning_phrase(phrase::restored(x.text(), x.phrase())));
}

} // namespace touchline::nodes
