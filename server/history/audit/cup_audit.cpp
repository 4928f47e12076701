#include "server/history/audit/cup_audit.hpp"

#include "actors/league/cups/cup_model.hpp"

#include <fmt/format.h>

#include <set>

namespace touchline::server {

std::vector<std::string> cup_problems(const actors::FixtureManagerState& cup) {
  const auto model = actors::model_of_cup(actors::parts_of_cup(cup));
  std::vector<std::string> out;
  std::set<uint32_t> needed;
  for (const auto& round : model.bracket.rounds)
    for (const auto& x : cups::matches_of_round(round))
      if (x.found)
        needed.insert(model.numbers[*x.found]);
      else
        out.push_back(fmt::format("Cup {} in season {} has no match for {} v {} in round {}.",
                                  cup.league(), cup.season(), model.key_of(x.match.home),
                                  model.key_of(x.match.away), x.match.round + 1));
  for (const auto& x : cup.fixtures())
    if (!needed.contains(x.number()) && !actors::is_superseded(x))
      out.push_back(fmt::format("Match {} of cup {} in season {} is not part of its bracket.",
                                x.number(), cup.league(), cup.season()));
  return out;
}

} // namespace touchline::server
