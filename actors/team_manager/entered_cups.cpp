#include "actors/team_manager/entered_cups.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace touchline::actors {

namespace {

template <class Predicate>
const EnteredCup* last_cup_where(const TeamManagerState& state, const Predicate& is_wanted) {
  const auto at = std::find_if(state.cups().rbegin(), state.cups().rend(), is_wanted);
  return at == state.cups().rend() ? nullptr : &*at;
}

/// What all desks of a season are told.
DeskLink competitions_in(const TeamManagerState& state, const std::string& season) {
  DeskLink link;
  link.set_season(season);
  for (const auto& cup : state.cups())
    if (cup.season() == season && link.cups_size() < max_linked_cups)
      *link.add_cups() = cup;
  std::set<std::string> divisions;
  for (const auto* seasons : {&state.seasons(), &state.earlier_seasons()})
    for (const auto& [key, played] : *seasons)
      if (played == season)
        divisions.insert(key);
  link.mutable_divisions()->Add(divisions.begin(), divisions.end());
  return link;
}

DeskLink link_for(const TeamManagerState& state, DeskLink link, const std::string& key) {
  link.set_league(key);
  const auto next = std::ranges::find_if(state.cups(), [&link](const EnteredCup& x) {
    return x.league() == link.league() && x.season() > link.season();
  });
  if (next != state.cups().end())
    link.set_next_season(next->season());
  return link;
}

void send_links(const TeamManagerState& state, const DeskLink& link,
                decision<TeamManagerEvent>& result) {
  for (const auto& key : link.divisions())
    result.send(link_for(state, link, key));
  for (const auto& cup : link.cups())
    result.send(link_for(state, link, cup.league()));
}

} // namespace

const EnteredCup* find_cup(const TeamManagerState& state, const std::string& key,
                           const std::string& season) {
  return last_cup_where(
    state, [&](const EnteredCup& x) { return x.league() == key && x.season() == season; });
}

const EnteredCup* latest_cup(const TeamManagerState& state, const std::string& key) {
  return last_cup_where(state, [&key](const EnteredCup& x) { return x.league() == key; });
}

const EnteredCup* latest_cup_of(const TeamManagerState& state, const std::string& team) {
  return last_cup_where(state, [&team](const EnteredCup& x) { return has_entered(x, team); });
}

std::vector<const EnteredCup*> current_cups(const TeamManagerState& state) {
  std::string season;
  for (const auto& [key, played] : state.seasons())
    season = std::max(season, played);
  if (state.seasons().empty() && !state.cups().empty())
    season = state.cups().rbegin()->season();
  std::vector<const EnteredCup*> cups;
  for (const auto& cup : state.cups())
    if (cup.season() >= season)
      cups.push_back(&cup);
  return cups;
}

bool has_entered(const EnteredCup& cup, const std::string& team) {
  return std::ranges::find(cup.teams(), team) != cup.teams().end();
}

bool is_team_of(const TeamManagerState& state, const TeamEntry& team, const std::string& key) {
  if (team.league() == key)
    return true;
  const auto* cup = latest_cup(state, key);
  return cup && has_entered(*cup, team.team());
}

void link_desks(const TeamManagerState& state, const std::string& season,
                decision<TeamManagerEvent>& result) {
  if (const auto link = competitions_in(state, season); !link.cups().empty())
    send_links(state, link, result);
}

void unlink_desk(const TeamManagerState& state, const std::string& key, const std::string& season,
                 decision<TeamManagerEvent>& result) {
  send_links(state, competitions_in(state, season), result);
  DeskLink none;
  none.set_league(key);
  none.set_season(season);
  result.send(std::move(none));
}

void link_previous_season(const TeamManagerState& state, const EnteredCup& cup,
                          decision<TeamManagerEvent>& result) {
  const auto* previous = last_cup_where(state, [&cup](const EnteredCup& x) {
    return x.league() == cup.league() && x.season() < cup.season();
  });
  if (previous)
    result.send(link_for(state, competitions_in(state, previous->season()), cup.league()));
}

void store_cup_entry(const TeamManagerEvent::CupEntered& entry, TeamManagerState& state) {
  auto& all = *state.mutable_cups();
  const auto order = [](const auto& x) { return std::tie(x.season(), x.league()); };
  if (!find_cup(state, entry.league(), entry.season())) {
    if (all.size() >= max_known_cups)
      all.DeleteSubrange(0, 1);
    auto& added = *all.Add();
    added.set_league(entry.league());
    added.set_season(entry.season());
    std::ranges::sort(all, {}, order);
  }
  auto& teams = *std::ranges::lower_bound(all, order(entry), {}, order)->mutable_teams();
  const auto size = static_cast<int>(std::max(entry.teams(), entry.index() + 1));
  if (teams.size() > size)
    teams.DeleteSubrange(size, teams.size() - size);
  while (teams.size() < size)
    teams.Add();
  teams[static_cast<int>(entry.index())] = entry.team();
}

void forget_cup(const TeamManagerEvent::SeasonOpened& cup, TeamManagerState& state) {
  auto& all = *state.mutable_cups();
  const auto is_it = [&cup](const EnteredCup& x) {
    return x.league() == cup.league() && x.season() == cup.season();
  };
  all.erase(std::remove_if(all.begin(), all.end(), is_it), all.end());
}

} // namespace touchline::actors
