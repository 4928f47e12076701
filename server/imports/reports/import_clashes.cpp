// Warnings about the double bookings of an import. Declared in import_check.hpp.
#include "league/files/checks/plan_check.hpp"
#include "messages/league/pyramid.hpp"
#include "server/imports/import_check.hpp"
#include "server/seasons/clash_warnings.hpp"
#include "server/seasons/league_season.hpp"

#include <map>

namespace touchline::server {

namespace {

std::vector<Clash> previewed_clashes(entity_access& access, const season_update& update,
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
  *entry.mutable_list() = update.after;
  changed.is_preview = true;
  return clashes_after(std::move(*season), changed);
}

} // namespace

void add_clash_notes(entity_access& access, season_update& update, bool is_preview) {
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

} // namespace touchline::server
