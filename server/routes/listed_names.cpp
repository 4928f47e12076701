#include "server/routes/listed_names.hpp"

#include "actors/fixture_manager/fixture_manager.pb.h"
#include "actors/pyramid/league_description.hpp"
#include "messages/pyramid.hpp"
#include "nodes/records/stored_state.hpp"
#include "server/history/known_seasons.hpp"

#include <algorithm>
#include <utility>

namespace touchline::front {

storage::result<void> listed_names::read_leagues(const storage::store& from) {
  constexpr std::string_view kind = "pyramid/";
  constexpr std::size_t page = 1'000;
  for (std::string after;;) {
    const auto addresses = from.addresses(std::string{kind}, after, page);
    if (!addresses)
      return tl::unexpected{addresses.error()};
    for (const auto& address : *addresses) {
      const auto position = from.last_position(address);
      if (!position)
        return tl::unexpected{position.error()};
      const auto key = address.substr(kind.size());
      auto& known = leagues_[key];
      if (known.position == *position)
        continue;
      // One league that cannot be read must not hide all others.
      if (const auto state = nodes::read_state_of<actors::PyramidState>(from, address))
        known = {address, *position, actors::league_of(*state, key)};
    }
    if (addresses->size() < page)
      return {};
    after = addresses->back();
  }
}

listed_names::heading listed_names::heading_of(const storage::store& from,
                                               const listed_division& division) {
  const auto address = "fixture-manager/" + division.key + '/' + division.seasons.back();
  auto& known = names_[division.key];
  const auto is_new = known.value.name.empty();
  auto& read = is_new ? new_names_ : changed_names_;
  if (read < (is_new ? max_new_names_per_list : max_changed_names_per_list))
    if (const auto position = from.last_position(address);
        position && (known.address != address || known.position != *position)) {
      ++read;
      // A season that cannot be read is not tried again until it changes.
      const auto state = nodes::read_state_of<actors::FixtureManagerState>(from, address);
      known = {address, *position,
               state ? heading{state->league_name(), state->rules().cup()} : known.value};
    }
  if (!known.value.name.empty())
    return known.value;
  return {division.key, nodes::began_as_cup(from, address)};
}

/// Two leagues are joined only if both say so.
const League& listed_names::league_with(const std::string& division) const {
  const auto own = leagues_.find(pyramid_of(division));
  if (own == leagues_.end())
    return League::default_instance();
  const auto joined = leagues_.find(own->second.value.joined_to());
  return joined != leagues_.end() && actors::lists_key(joined->second.value, division)
           ? joined->second.value
           : own->second.value;
}

/// No league lists its cups, so a cup goes where the divisions of its tenant have gone.
const League& listed_names::league_with_cup(const std::string& cup) const {
  const auto& own = league_with(cup);
  const auto joined = leagues_.find(own.joined_to());
  return joined != leagues_.end()
             && std::ranges::count(actors::member_pyramids(joined->second.value), pyramid_of(cup))
                  > 0
           ? joined->second.value
           : own;
}

storage::result<void> listed_names::describe(const storage::store& from,
                                             std::vector<listed_division>& all) {
  if (auto read = read_leagues(from); !read)
    return read;
  new_names_ = changed_names_ = 0;
  struct members {
    const League* described = nullptr;
    std::vector<actors::undescribed_division> undescribed;
    std::map<std::string, listed_division*> listed;
  };
  std::map<std::string, members> leagues;
  for (auto& x : all) {
    const auto is_described = actors::lists_key(league_with(x.key), x.key);
    auto found = is_described ? heading{} : heading_of(from, x);
    const auto& league = found.is_cup ? league_with_cup(x.key) : league_with(x.key);
    x.pyramid = league.pyramid().empty() ? std::string{pyramid_of(x.key)} : league.pyramid();
    auto& group = leagues[x.pyramid];
    group.described = &league;
    group.listed[x.key] = &x;
    if (is_described)
      continue;
    group.undescribed.push_back({x.key, std::move(found.name), {}});
    group.undescribed.back().rules.set_cup(found.is_cup);
  }
  std::vector<listed_division> sorted;
  for (auto& [key, group] : leagues) {
    auto league = *group.described;
    actors::add_undescribed(league, std::move(group.undescribed));
    const auto take = [&, &listed = group.listed](const std::string& stored, const Division& as) {
      auto found = listed.extract(stored);
      if (!found)
        return;
      auto& x = sorted.emplace_back(std::move(*found.mapped()));
      x.division = as;
      x.pyramid_name = league.settings().name();
      if (stored != as.league())
        x.division.clear_former_keys();
    };
    for (const auto& division : league.divisions()) {
      take(division.league(), division);
      for (const auto& former : division.former_keys())
        take(former, division);
    }
    for (const auto& cup : league.cups())
      take(cup.league(), cup);
  }
  all = std::move(sorted);
  return {};
}

} // namespace touchline::front
