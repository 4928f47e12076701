#include "server/routes/directory_reader.hpp"

#include "actors/club_manager/club_manager.pb.h"
#include "actors/team_manager/team_manager.pb.h"
#include "league/team_names.hpp"
#include "messages/pyramid.hpp"
#include "nodes/front/client/written_records.hpp"
#include "nodes/records/stored_state.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace touchline::front {

namespace {

directory_name directory_name_of(const std::string& text) {
  return {text, searchable_words(text)};
}

/// The leagues of a list with their competitions. Names have no words yet.
std::map<std::string, directory_league> outline_leagues(const std::vector<listed_division>& all) {
  std::map<std::string, directory_league> out;
  for (const auto& x : all) {
    out[x.pyramid].name.text = x.pyramid_name;
    const std::string tenant{pyramid_of(x.key)};
    auto& league = out[tenant];
    if (tenant != x.pyramid && league.competitions.empty()) {
      league.joined_to = x.pyramid;
      league.name.text = x.division.name();
    }
    league.competitions.push_back(
      {x.key, x.seasons.back(), {x.division.name(), {}}, x.division.cup()});
  }
  for (auto& [key, league] : out)
    league.pyramid = key;
  return out;
}

const std::string& keeper_of_clubs(const directory_league& league) {
  return league.joined_to.empty() ? league.pyramid : league.joined_to;
}

std::optional<std::string> directory_version(const storage::store& from,
                                             const directory_league& league) {
  const auto teams = from.last_position("team-manager/" + league.pyramid);
  const auto clubs = from.last_position("club-manager/" + keeper_of_clubs(league));
  if (!teams || !clubs)
    return std::nullopt;
  auto out = fmt::format("{}\n{}\n{}\n{}", *teams, *clubs, league.joined_to, league.name.text);
  for (const auto& x : league.competitions)
    out += fmt::format("\n{}/{}/{}", x.league, x.season, x.name.text);
  return out;
}

/// An entity without records has the empty state.
template <class State>
std::optional<State> directory_state(const storage::store& from, const std::string& address) {
  if (const auto last = from.last_position(address); last && *last == 0)
    return State{};
  auto state = nodes::read_state_of<State>(from, address);
  return state ? std::optional{std::move(*state)} : std::nullopt;
}

/// Null if the league cannot be read.
std::shared_ptr<const directory_league> complete_league(const storage::store& from,
                                                        directory_league league) {
  const auto& keeper = keeper_of_clubs(league);
  const auto teams
    = directory_state<actors::TeamManagerState>(from, "team-manager/" + league.pyramid);
  const auto clubs = directory_state<actors::ClubManagerState>(from, "club-manager/" + keeper);
  if (!teams || !clubs)
    return nullptr;
  league.disclosure = teams->rules().disclosure();
  league.name = directory_name_of(league.name.text);
  for (auto& x : league.competitions)
    x.name = directory_name_of(x.name.text);
  std::map<std::string, std::string> club_names;
  for (const auto& club : clubs->clubs())
    for (const auto& id : club.teams())
      club_names[id] = club.name();
  for (const auto& x : teams->teams()) {
    const auto plays_in
      = std::ranges::find(league.competitions, x.league(), &directory_competition::league);
    if (x.relegated() || plays_in == league.competitions.end())
      continue;
    league.teams.push_back(
      {x.team(),
       {x.name(), searchable_words(x.name()).append(searchable_words(x.short_name()))},
       directory_name_of(club_names[team_id(keeper, x.league(), x.team())]),
       static_cast<std::size_t>(plays_in - league.competitions.begin())});
  }
  return std::make_shared<const directory_league>(std::move(league));
}

} // namespace

std::string searchable_words(std::string_view name) {
  std::string out;
  for (const auto& word : league::name_words(name))
    out.append(" ").append(word);
  return out;
}

std::optional<std::shared_ptr<const directory_snapshot>> directory_reader::read() {
  const auto listed = list_.read_with_all_names();
  if (!listed)
    return std::nullopt;
  wait_for_records_of_kind(access_, "team-manager");
  wait_for_records_of_kind(access_, "club-manager");
  auto out = std::make_shared<directory_snapshot>();
  out->is_truncated = listed->is_truncated;
  std::map<std::string, cached_league> current;
  for (auto& [key, outline] : outline_leagues(listed->leagues)) {
    auto version = directory_version(access_.store(), outline);
    if (!version)
      return std::nullopt;
    const auto known = known_.find(key);
    auto league = known != known_.end() && known->second.version == *version
                    ? known->second.league
                    : complete_league(access_.store(), std::move(outline));
    // One league that cannot be read must not hide all others.
    if (!league)
      continue;
    out->leagues.emplace(key, league);
    current.emplace(key, cached_league{std::move(*version), std::move(league)});
  }
  known_ = std::move(current);
  return out;
}

} // namespace touchline::front
