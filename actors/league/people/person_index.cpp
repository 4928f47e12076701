#include "actors/league/people/person_index.hpp"

#include "actors/league/team_manager/squad.hpp"

#include <algorithm>

namespace touchline::actors {

void update_links(const PersonLinks& change, PersonLinks& links) {
  auto& people = *links.mutable_people();
  for (const auto& person : change.people()) {
    const auto is_replaced = [&person](const MergedPerson& x) {
      return std::ranges::find_first_of(x.ids(), person.ids()) != x.ids().end();
    };
    people.erase(std::remove_if(people.begin(), people.end(), is_replaced), people.end());
    if (person.ids_size() > 1)
      *people.Add() = person;
  }
  auto& moves = *links.mutable_moves();
  for (const auto& move : change.moves()) {
    if (!move.undone()) {
      *moves.Add() = move;
      continue;
    }
    const auto last = std::find_if(moves.rbegin(), moves.rend(), [&move](const PlayerMove& x) {
      return x.player() == move.player() && x.from_team() == move.from_team()
             && x.to_team() == move.to_team() && x.date() == move.date();
    });
    if (last != moves.rend())
      moves.erase(std::prev(last.base()));
  }
  if (moves.size() > max_followed_transfers)
    moves.DeleteSubrange(0, moves.size() - max_followed_transfers);
  auto& merges = *links.mutable_first_merges();
  merges.MergeFrom(change.first_merges());
  merges.DeleteSubrange(0, std::max(0, merges.size() - max_first_merges));
  if (!change.leagues().empty())
    *links.mutable_leagues() = change.leagues();
}

MergedPerson person_with(const PersonLinks& links, const std::string& id) {
  for (const auto& person : links.people())
    if (std::ranges::count(person.ids(), id) > 0)
      return person;
  MergedPerson alone;
  alone.add_ids(id);
  return alone;
}

person_index::person_index(const PersonLinks& links) {
  for (const auto& person : links.people())
    for (const auto& id : person.ids())
      people_.emplace(id, &person);
  for (const auto& move : links.moves())
    moves_[move.player()].push_back(&move);
  for (const auto& merge : links.first_merges())
    first_merged_ms_.emplace(merge.id(), merge.time_ms());
}

std::string_view person_index::person_of(std::string_view id) const {
  const auto at = people_.find(id);
  return at == people_.end() ? id : std::string_view{at->second->ids(0)};
}

std::vector<std::string> person_index::ids_of(const std::string& id) const {
  const auto at = people_.find(id);
  if (at == people_.end())
    return {id};
  return {at->second->ids().begin(), at->second->ids().end()};
}

std::span<const PlayerMove* const> person_index::moves_of(std::string_view key) const {
  const auto at = moves_.find(key);
  if (at == moves_.end())
    return {};
  return at->second;
}

int64_t person_index::first_merged_ms(std::string_view id) const {
  const auto at = first_merged_ms_.find(id);
  return at == first_merged_ms_.end() ? 0 : at->second;
}

bool person_index::is_linked(std::string_view key) const {
  return people_.contains(key) || moves_.contains(key);
}

bool person_index::plays_for(const std::string& key, const std::string& team) const {
  const auto moves = moves_of(key);
  return moves.empty() ? is_own_key(team, key) : moves.back()->to_team() == team;
}

bool person_index::has_moved_with(std::string_view key, std::string_view team) const {
  return std::ranges::any_of(moves_of(key), [team](const PlayerMove* x) {
    return x->from_team() == team || x->to_team() == team;
  });
}

bool person_index::was_with(std::string_view key, std::string_view team,
                            std::string_view date) const {
  const auto moves = moves_of(key);
  std::string_view since;
  for (const auto* move : moves) {
    if (move->from_team() == team && since <= date && date <= move->date())
      return true;
    since = move->date();
  }
  return !moves.empty() && moves.back()->to_team() == team && since <= date;
}

} // namespace touchline::actors
