#include "league/timetable/kept_list.hpp"

#include <algorithm>
#include <map>

#include "league/timetable/spoken_dates.hpp"

namespace touchline::timetable {

namespace {

/// The teams of each kept match; nothing where the wishes do not have both.
std::vector<std::optional<pairing>> kept_pairings(const std::vector<kept_match>& kept,
                                                  const season_wishes& wishes) {
  std::map<std::string, team_number> teams;
  for (std::size_t team = 0; team < wishes.teams.size(); ++team)
    teams[plain(wishes.teams[team])] = static_cast<team_number>(team);
  std::vector<std::optional<pairing>> found;
  for (const auto& x : kept) {
    const auto home = teams.find(plain(x.home));
    const auto away = teams.find(plain(x.away));
    auto& added = found.emplace_back();
    if (home != teams.end() && away != teams.end())
      added = {home->second, away->second};
  }
  return found;
}

} // namespace

void avoid_lost_days(const std::vector<kept_match>& kept, season_wishes& wishes) {
  const auto pairings = kept_pairings(kept, wishes);
  for (std::size_t at = 0; at < kept.size(); ++at) {
    const auto& x = kept[at];
    if (!x.postponed_from || !pairings[at])
      continue;
    auto& added = wishes.wishes.emplace_back();
    added.kind = wish_kind::match_not_on;
    added.match = *pairings[at];
    added.days = {{*x.postponed_from, *x.postponed_from}};
    added.text.append(x.home).append(" v ").append(x.away).append(" was postponed from ");
    added.text.append(day_text(*x.postponed_from));
  }
}

void match_with_kept(const std::vector<kept_match>& kept, const season_wishes& wishes,
                     season_draft& draft) {
  auto pairings = kept_pairings(kept, wishes);
  std::multimap<std::pair<team_number, team_number>, drafted_match*> by_teams;
  for (auto& x : draft.matches)
    by_teams.emplace(std::pair{x.home, x.away}, &x);
  // Of several matches of the same teams, those that have kept their day are paired first.
  for (const auto same_day : {true, false})
    for (std::size_t at = 0; at < kept.size(); ++at) {
      if (!pairings[at])
        continue;
      const auto [first, last] = by_teams.equal_range({pairings[at]->home, pairings[at]->away});
      const auto found = std::find_if(
        first, last, [&](auto& entry) { return !same_day || entry.second->day == kept[at].day; });
      if (found == last)
        continue;
      auto& drafted = *found->second;
      drafted.kept = at;
      drafted.was_postponed = !kept[at].day && !kept[at].is_void;
      if (!kept[at].round.empty())
        drafted.kept_round = kept[at].round;
      by_teams.erase(found);
      pairings[at].reset();
    }
}

} // namespace touchline::timetable
