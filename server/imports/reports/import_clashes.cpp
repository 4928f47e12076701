#include "server/imports/reports/import_clashes.hpp"

#include "league/files/checks/plan_check.hpp"
#include "messages/league/pyramid.hpp"
#include "server/seasons/clash_warnings.hpp"
#include "server/seasons/league_season.hpp"

#include <algorithm>

namespace touchline::nodes {

namespace {

/// A division's stored list, changed as an import would change it.
class previewed_list {
public:
  explicit previewed_list(FixtureList& list) : list_{list} {}

  void apply(const season_update& update) {
    if (update.list) {
      *list_.mutable_teams() = update.list->teams();
      for (const auto& x : update.list->fixtures())
        place(x, meeting(x.home(), x.away()));
    }
    for (const auto& x : update.additions)
      place(x, added(x.home(), x.away()));
    for (const auto& x : update.moves)
      if (auto* match = numbered(x.number()))
        place(x, *match);
    for (const auto& x : update.called_off)
      if (auto* match = numbered(x.number()))
        match->clear_date();
    for (const auto& x : update.results)
      if (auto* match = numbered(x.number()); match && x.has_score())
        *match->mutable_score() = x.score();
  }

private:
  template <class Slot>
  static void place(const Slot& from, Fixture& match) {
    if (!from.date().empty()) {
      match.set_date(from.date());
      match.clear_state();
    }
    if (!from.time().empty())
      match.set_time(from.time());
    if (!from.ground().empty() && from.ground() != match.ground()) {
      match.set_ground(from.ground());
      match.clear_ground_id();
    }
  }

  Fixture* numbered(uint32_t number) {
    auto& all = *list_.mutable_fixtures();
    const auto at = std::ranges::lower_bound(all, number, {}, &Fixture::number);
    return at == all.end() || at->number() != number ? nullptr : &*at;
  }

  Fixture& added(const std::string& home, const std::string& away) {
    const auto last = list_.fixtures().empty() ? 0 : list_.fixtures().rbegin()->number();
    auto& out = *list_.add_fixtures();
    out.set_number(last + 1);
    out.set_home(home);
    out.set_away(away);
    return out;
  }

  /// As in fixturelist.generate, a list's n-th match of two teams is their n-th stored one.
  Fixture& meeting(const std::string& home, const std::string& away) {
    auto earlier = seen_[{home, away}]++;
    for (auto& x : *list_.mutable_fixtures())
      if (x.home() == home && x.away() == away && earlier-- == 0)
        return x;
    return added(home, away);
  }

  FixtureList& list_;
  std::map<std::pair<std::string, std::string>, int> seen_;
};

std::vector<Clash> previewed_clashes(league_access& access, const season_update& update,
                                     changed_matches changed) {
  auto focus = focus_on(changed);
  if (const auto& list = update.list)
    for (const auto& x : list->fixtures()) {
      auto& match = focus.matches.emplace_back();
      match.set_league(update.league);
      *match.mutable_after() = x;
    }
  auto season = read_league_season(access, changed.pyramid, changed.season, focus);
  if (!season)
    return {unchecked_warning()};
  auto& entry = division_in(*season, update.league);
  entry.mutable_division()->set_name(update.league_name);
  previewed_list{*entry.mutable_list()}.apply(update);
  changed.is_preview = true;
  return clashes_after(std::move(*season), changed);
}

changed_matches division_of(const season_update& update) {
  return {.pyramid = std::string{pyramid_of(update.league)},
          .season = update.season,
          .divisions = {update.league}};
}

void add_notes(const std::vector<Clash>& warnings, update_report& report) {
  for (const auto& x : warnings)
    report.notes.push_back(league::warning_phrase(phrase::restored(x.text(), x.phrase())));
}

} // namespace

void add_clash_notes_after_undo(league_access& access, season_update& undone) {
  add_notes(read_clash_warnings(access, division_of(undone)), undone.report);
}

void add_clash_notes(league_access& access, season_update& update, bool is_preview) {
  auto& report = update.report;
  if (!report.questions.empty() || (report.new_matches.empty() && report.moved.empty()))
    return;
  // A cup's matches do not exist until their rounds are drawn.
  if (update.cup && is_preview)
    return;
  add_notes(is_preview ? previewed_clashes(access, update, division_of(update))
                       : read_clash_warnings(access, division_of(update)),
            report);
}

} // namespace touchline::nodes
