#include "actors/league/team_manager/team_index.hpp"

#include <algorithm>
#include <array>
#include <numeric>
#include <tuple>

namespace touchline::actors {

namespace {

/// The state has one order of the teams for each of these.
enum team_field { by_key, by_name, by_competition, by_ground };
constexpr std::array team_fields{by_key, by_name, by_competition, by_ground};

const std::string& value_of(const TeamEntry& team, team_field field) {
  switch (field) {
    case by_key:
      return team.team();
    case by_name:
      return team.name();
    case by_competition:
      return team.league();
    default:
      return team.stadium();
  }
}

bool has_index(const TeamManagerState& state) {
  return !state.orders().empty() && state.orders(0).positions_size() == state.teams_size();
}

auto sort_key(const TeamManagerState& state, team_field field) {
  return [&state, field](int position) {
    return std::tuple<const std::string&, int>{value_of(state.teams(position), field), position};
  };
}

/// Ascending.
std::vector<int> positions_with(const TeamManagerState& state, team_field field,
                                const std::string& value) {
  const auto value_at
    = [&](int position) -> const std::string& { return value_of(state.teams(position), field); };
  if (has_index(state)) {
    const auto& all = state.orders(field).positions();
    const auto found
      = std::ranges::equal_range(all.data(), all.data() + all.size(), value, {}, value_at);
    return {found.begin(), found.end()};
  }
  std::vector<int> found;
  for (int i = 0; i < state.teams_size(); ++i)
    if (value_at(i) == value)
      found.push_back(i);
  return found;
}

std::vector<const TeamEntry*> teams_with(const TeamManagerState& state, team_field field,
                                         const std::string& value) {
  std::vector<const TeamEntry*> found;
  for (const auto position : positions_with(state, field, value))
    found.push_back(&state.teams(position));
  return found;
}

const TeamEntry* first_team_with(const TeamManagerState& state, team_field field,
                                 const std::string& value) {
  const auto found = positions_with(state, field, value);
  return found.empty() ? nullptr : &state.teams(found.front());
}

void build_index(TeamManagerState& state) {
  state.clear_orders();
  for (const auto field : team_fields) {
    std::vector<int> all(static_cast<size_t>(state.teams_size()));
    std::iota(all.begin(), all.end(), 0);
    std::ranges::sort(all, {}, sort_key(state, field));
    state.add_orders()->mutable_positions()->Add(all.begin(), all.end());
  }
}

/// Where the team at `position` is in an order, or where it belongs.
ptrdiff_t place_in_order(const TeamManagerState& state, team_field field, int position) {
  const auto& all = state.orders(field).positions();
  const auto key = sort_key(state, field);
  return std::ranges::lower_bound(all.data(), all.data() + all.size(), key(position), {}, key)
         - all.data();
}

} // namespace

const TeamEntry* find_team(const TeamManagerState& state, const std::string& key) {
  return first_team_with(state, by_key, key);
}

const TeamEntry* find_team_named(const TeamManagerState& state, const std::string& name) {
  return first_team_with(state, by_name, name);
}

std::vector<const TeamEntry*> teams_under(const TeamManagerState& state, const std::string& key) {
  return teams_with(state, by_competition, key);
}

std::vector<const TeamEntry*> teams_at(const TeamManagerState& state, const std::string& ground) {
  return teams_with(state, by_ground, ground);
}

void store_team(const std::string& key, TeamEntry entry, TeamManagerState& state) {
  const auto known = positions_with(state, by_key, key);
  const auto position = known.empty() ? state.teams_size() : known.front();
  std::vector<team_field> changed;
  if (has_index(state))
    for (const auto field : team_fields) {
      if (!known.empty() && value_of(state.teams(position), field) == value_of(entry, field))
        continue;
      changed.push_back(field);
      if (auto& all = *state.mutable_orders(field)->mutable_positions(); !known.empty())
        all.erase(all.begin() + place_in_order(state, field, position));
    }
  *(known.empty() ? state.add_teams() : state.mutable_teams(position)) = std::move(entry);
  for (const auto field : changed) {
    const auto place = place_in_order(state, field, position);
    auto& all = *state.mutable_orders(field)->mutable_positions();
    all.Add(position);
    auto* const first = all.mutable_data();
    std::rotate(first + place, first + all.size() - 1, first + all.size());
  }
  if (state.teams_size() > max_unindexed_teams && !has_index(state))
    build_index(state);
}

} // namespace touchline::actors
