#include "server/imports/cups/cup_matching.hpp"

#include "messages/league/matches/match_rules.hpp"
#include "server/imports/match_planner.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace touchline::server {

std::vector<const Fixture*> find_knock_outs(std::span<const knock_out_row> rows,
                                            std::span<const Fixture* const> stored,
                                            const SeasonRules& rules) {
  std::map<team_keys, std::vector<const Fixture*>> unused;
  for (const auto* x : stored)
    unused[std::minmax(x->home(), x->away())].push_back(x);
  std::set<std::pair<uint32_t, team_keys>> hosted;
  for (const auto& x : rows)
    hosted.emplace(x.stage, x.teams);
  std::vector<const Fixture*> found;
  found.reserve(rows.size());
  for (const auto& x : rows) {
    auto& candidates = unused[std::minmax(x.teams.first, x.teams.second)];
    const auto is_loose = x.stage == 0;
    // If a round's matches of two teams are all at one ground, only their order tells them apart.
    const auto is_told_by_ground
      = is_loose || hosted.contains({x.stage, {x.teams.second, x.teams.first}});
    const auto fit = [&](const Fixture* known) {
      return std::tuple{is_loose || known->stage() == x.stage,
                        is_loose && x.match.date && known->date() == x.match.date.to_string(),
                        is_told_by_ground && known->home() == x.teams.first,
                        is_loose && !x.match.time.empty() && known->time() == x.match.time,
                        is_loose && (has_result_of(*known, x, rules) || is_open(*known))};
    };
    const auto best = std::ranges::max_element(candidates, {}, fit);
    const auto is_found = best != candidates.end() && std::get<0>(fit(*best));
    found.push_back(is_found ? *best : nullptr);
    if (is_found)
      candidates.erase(best);
  }
  return found;
}

std::vector<const Fixture*> bracket_matches(const known_season& known) {
  std::vector<const Fixture*> out;
  if (known.imports)
    for (const auto& x : known.imports->fixtures())
      if (is_in_bracket(x))
        out.push_back(&x);
  return out;
}

bool has_result_of(const Fixture& match, const knock_out_row& row, const SeasonRules& rules) {
  return match.has_score() && row.match.counts()
         && is_same_score(
           match.score(),
           result_of_row(with_sides_of(row.match, row.teams.first, match), match, rules).score());
}

Fixture match_to_draw(const knock_out_row& row) {
  Fixture out;
  std::tie(*out.mutable_home(), *out.mutable_away()) = row.teams;
  out.set_stage(row.stage);
  return out;
}

} // namespace touchline::server
