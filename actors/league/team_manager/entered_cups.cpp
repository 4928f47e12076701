#include "actors/league/team_manager/entered_cups.hpp"

#include "actors/league/team_manager/team_index.hpp"
#include "actors/league/team_manager/team_limits.hpp"
#include "messages/runtime/event_checks.hpp"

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

std::vector<const TeamEntry*> teams_of_competition(const TeamManagerState& state,
                                                   const std::string& key) {
  const auto* cup = latest_cup(state, key);
  if (!cup)
    return teams_under(state, key);
  const std::set<std::string_view> entered{cup->teams().begin(), cup->teams().end()};
  std::vector<const TeamEntry*> teams;
  for (const auto& x : state.teams())
    if (x.league() == key || entered.contains(x.team()))
      teams.push_back(&x);
  return teams;
}

std::set<std::string> cup_keys(const TeamManagerState& state) {
  std::set<std::string> keys;
  for (const auto& x : state.cups())
    keys.insert(x.league());
  return keys;
}

std::optional<phrase> check_room_for_cups(size_t present, size_t added) {
  if (added == 0 || present + added <= max_known_cups)
    return std::nullopt;
  return phrase("league.too-many-cups",
                "A league can have at most {limit} cups. This one has {present}, and this would "
                "add {added}. Remove old cups, or put the new ones in another league.",
                {{"limit", max_known_cups}, {"present", present}, {"added", added}});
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
  const auto size = size_in_event(std::max(entry.teams(), entry.index() + 1), max_directory_teams);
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
