#include "server/people/people_directory.hpp"

#include "actors/league/team_manager/league_time_zone.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "nodes/tenants/tenant_locks.hpp"
#include "nodes/tenants/tenant_rules.hpp"
#include "server/people/recorded_links.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <numeric>
#include <tuple>

namespace touchline::people {

namespace {

/// Sets of records that are one person. Each set is led by the record that others were joined to.
class record_sets {
public:
  explicit record_sets(std::vector<person> records)
    : records_{std::move(records)},
      leaders_(records_.size()) {
    std::iota(leaders_.begin(), leaders_.end(), 0);
    for (size_t i = 0; i < records_.size(); ++i)
      if (const auto& key = records_[i].keys.front(); key.kind != key_kind::shared_account)
        places_[{key.tenant, key.id}] = i;
  }

  void join(const tenant_key& merged, const tenant_key& kept) {
    if (places_.contains(merged) && places_.contains(kept))
      leaders_[leader_of(places_[merged])] = leader_of(places_[kept]);
  }

  std::vector<person> take_people() {
    for (size_t i = 0; i < records_.size(); ++i)
      if (leader_of(i) != i)
        absorb(records_[leader_of(i)], records_[i]);
    std::vector<person> out;
    for (size_t i = 0; i < records_.size(); ++i)
      if (leader_of(i) == i)
        out.push_back(std::move(records_[i]));
    return out;
  }

private:
  size_t leader_of(size_t place) const {
    while (leaders_[place] != place)
      place = leaders_[place];
    return place;
  }

  std::vector<person> records_;
  std::vector<size_t> leaders_;
  std::map<tenant_key, size_t> places_;
};

/// A name without a key belongs to whoever has a key and that name, as it does for erasure.
void add_unkeyed(std::vector<person>& people, std::vector<person> unkeyed) {
  std::map<std::string, std::set<size_t>> bearers;
  for (size_t i = 0; i < people.size(); ++i)
    for (const auto& name : all_names(people[i]))
      bearers[comparable_name(name)].insert(i);
  for (auto& named : unkeyed) {
    const auto found = bearers.find(comparable_name(named.name));
    if (found == bearers.end()) {
      // A name of punctuation alone identifies nobody.
      if (!comparable_name(named.name).empty())
        people.push_back(std::move(named));
    } else if (found->second.size() == 1) {
      auto& bearer = people[*found->second.begin()];
      named.left_ms = bearer.left_ms;
      if (named.teams.empty())
        named.roles.clear();
      absorb(bearer, named);
    }
  }
}

void flag_duplicates(std::vector<person>& people, const recorded_links& links) {
  std::map<std::pair<std::string, std::string>, std::vector<person*>> alike;
  for (auto& who : people)
    if (!who.date_of_birth.empty())
      alike[{comparable_name(who.name), who.date_of_birth}].push_back(&who);
  for (const auto& [key, group] : alike)
    for (auto* a : group)
      for (const auto* b : group)
        if (a != b && !are_recorded_as_different(links, *a, *b))
          a->duplicates.push_back(b->id);
}

/// Empty if the league has none, or has no teams.
std::string stored_time_zone(const storage::store& from, const std::string& league) {
  const auto teams = nodes::read_state_of<actors::TeamManagerState>(from, "team-manager/" + league);
  return teams ? actors::league_time_zone(*teams) : std::string{};
}

} // namespace

tl::expected<std::vector<std::string>, refusal> tenants_of_league(const storage::store& from,
                                                                  const std::string& league) {
  if (auto wrong = check_key(field_names::league_key, league))
    return refuse(INVALID_ARGUMENT, *wrong);
  const std::string tenant{pyramid_of(league)};
  const auto addresses = nodes::addresses_of_tenant(from, tenant);
  if (!addresses)
    return tl::unexpected{actors::to_refusal(addresses.error())};
  if (auto whole = nodes::check_not_loading(from, tenant); !whole)
    return tl::unexpected{std::move(whole.error())};
  if (addresses->empty())
    return refuse(
      NOT_FOUND,
      phrase("people.no-league", "There is no league with the key \"{key}\".", {{"key", tenant}}));
  return nodes::extension<nodes::tenant_rules>().joined_tenants(from, tenant);
}

tl::expected<people_directory, refusal> read_directory(const storage::store& from,
                                                       const std::string& league) {
  auto tenants = tenants_of_league(from, league);
  if (!tenants)
    return tl::unexpected{std::move(tenants.error())};
  auto traces = read_traces(from, *tenants);
  if (!traces)
    return tl::unexpected{actors::to_refusal(traces.error())};
  const auto links = read_links(from, *tenants);
  if (!links)
    return tl::unexpected{links.error()};
  // A load may have begun since.
  if (auto whole = nodes::check_not_loading(from, tenants->front()); !whole)
    return tl::unexpected{std::move(whole.error())};
  record_sets sets{std::move(traces->keyed)};
  for (const auto& [former, present] : traces->carried)
    sets.join(former, present);
  for (const auto& [merged, kept] : links->merged)
    sets.join(merged, kept);
  auto people = sets.take_people();
  add_unkeyed(people, std::move(traces->unkeyed));
  std::ranges::sort(people, [](const person& a, const person& b) {
    return std::tie(a.name, a.id) < std::tie(b.name, b.id);
  });
  flag_duplicates(people, *links);
  auto time_zone = stored_time_zone(from, tenants->front());
  for (auto& who : people)
    who.time_zone = time_zone;
  return people_directory{std::move(*tenants),           std::move(people),
                          std::move(traces->team_names), std::move(traces->sightings),
                          std::move(traces->texts),      std::move(time_zone)};
}

const person* find_by_id(const people_directory& directory, const std::string& id) {
  const auto found = std::ranges::find_if(directory.people, [&id](const person& x) {
    return std::ranges::count(x.ids, id) > 0 || has_key(x, key_kind::account, id);
  });
  return found == directory.people.end() ? nullptr : &*found;
}

/// Someone who may be either of two different people is joined to neither.
std::vector<person> find_by_name(const people_directory& directory, std::string_view name) {
  const auto wanted = comparable_name(name);
  std::vector<const person*> bearers;
  for (const auto& who : directory.people)
    if (std::ranges::any_of(all_names(who),
                            [&wanted](const auto& x) { return comparable_name(x) == wanted; }))
      bearers.push_back(&who);
  std::vector<person> out;
  for (const auto* who : bearers) {
    const auto same = std::ranges::find_if(out, [who](const person& x) {
      return std::ranges::count(x.duplicates, who->id) > 0
             && x.duplicates.size() == who->duplicates.size();
    });
    if (same == out.end())
      out.push_back(*who);
    else
      absorb(*same, *who);
  }
  for (auto& who : out)
    std::erase_if(who.duplicates, [&who](const auto& x) { return std::ranges::count(who.ids, x); });
  return out;
}

std::vector<std::string> duplicates_listed_with(const people_directory& directory,
                                                const person& who) {
  std::vector<std::string> out;
  for (const auto& listed : find_by_name(directory, who.name))
    for (const auto& id : who.duplicates)
      if (std::ranges::count(listed.ids, who.id) > 0 && std::ranges::count(listed.ids, id) > 0)
        out.push_back(id);
  return out;
}

person with_records(const people_directory& directory, person who,
                    const std::vector<std::string>& ids) {
  for (const auto& id : ids)
    if (const auto* other = find_by_id(directory, id);
        other && std::ranges::count(who.ids, id) == 0)
      absorb(who, *other);
  std::erase_if(who.duplicates, [&who](const auto& x) { return std::ranges::count(who.ids, x); });
  return who;
}

bool matches_search(const person& who, std::string_view search) {
  const auto starts = folded_words(search);
  return std::ranges::any_of(all_names(who), [&starts](const std::string& name) {
    const auto words = folded_words(name);
    return std::ranges::all_of(starts, [&words](const std::string& start) {
      return std::ranges::any_of(words, [&start](const auto& x) { return x.starts_with(start); });
    });
  });
}

} // namespace touchline::people
