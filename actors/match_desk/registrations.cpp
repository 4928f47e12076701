#include "actors/match_desk/registrations.hpp"

#include "actors/match_desk/age_checks.hpp"
#include "actors/match_desk/desk_links.hpp"

#include <map>

namespace touchline::actors {

std::vector<Registration> shown_registrations(const MatchDeskState& desk, const std::string& team) {
  const team_ages ages{desk, team};
  auto all = registrations_for(desk, team);
  for (auto& x : all)
    x = ages.shown(std::move(x));
  return all;
}

std::vector<Registration> undecided_registrations(const MatchDeskState& desk) {
  std::map<std::string, team_ages> ages;
  std::vector<Registration> all;
  for (const auto& stored : desk.registrations()) {
    auto x = ages.try_emplace(stored.team(), desk, stored.team()).first->second.shown(stored);
    if (x.state() == WANTED || (x.state() == REGISTERED && needs_dispensation(x)))
      all.push_back(std::move(x));
  }
  return all;
}

} // namespace touchline::actors
