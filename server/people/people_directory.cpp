#include "server/people/people_directory.hpp"

#include "actors/league/team_manager/league_time_zone.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "nodes/tenants/tenant_locks.hpp"
#include "server/people/known_people.hpp"
#include "server/shared/reads/joined_tenants.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <iterator>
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

name_index index_names(const std::vector<person>& people) {
  name_index out(people.size());
  for (size_t i = 0; i < people.size(); ++i)
    for (const auto& name : all_names(people[i]))
      if (auto& bearers = out[comparable_name(name)]; bearers.empty() || bearers.back() != i)
        bearers.push_back(i);
  return out;
}

/// A name without a key belongs to whoever has a key and that name, as it does for erasure.
void add_unkeyed(std::vector<person>& people, std::vector<person> unkeyed) {
  const auto bearers = index_names(people);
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
        named.roles.erase("player");
      absorb(bearer, named);
    }
  }
}

bool are_likely_duplicates(const known_people& known, const person& a, const person& b) {
  if (&a == &b || a.date_of_birth.empty() || a.date_of_birth != b.date_of_birth
      || comparable_name(a.name) != comparable_name(b.name))
    return false;
  for (const auto& x : a.keys)
    for (const auto& y : b.keys)
      if (known.different.contains({{x.tenant, x.id}, {y.tenant, y.id}})
          || known.different.contains({{y.tenant, y.id}, {x.tenant, x.id}}))
        return false;
  return true;
}

void assemble_people(people_directory& directory) {
  auto known = people_in_records(directory.tenants, directory.records);
  record_sets sets{std::move(known.keyed)};
  for (const auto* links : {&known.carried, &known.merged})
    for (const auto& [former, present] : *links)
      sets.join(former, present);
  auto& people = directory.people = sets.take_people();
  add_unkeyed(people, std::move(known.unkeyed));
  std::ranges::move(known.applicants, std::back_inserter(people));
  std::ranges::sort(people, {}, [](const person& x) { return std::tie(x.name, x.id); });
  directory.names = index_names(people);
  directory.team_names = std::move(known.team_names);
  for (auto& who : people)
    for (const auto other : directory.names.at(comparable_name(who.name)))
      if (are_likely_duplicates(known, who, people[other]))
        who.duplicates.push_back(people[other].id);
}

/// Each of the people once, in the directory's order.
std::vector<const person*> people_at(const people_directory& directory,
                                     std::vector<size_t> places) {
  std::ranges::sort(places);
  std::vector<const person*> out;
  for (const auto place : places)
    if (out.empty() || out.back() != &directory.people[place])
      out.push_back(&directory.people[place]);
  return out;
}

/// Most leagues have a team manager, which saves listing their entities.
storage::result<bool> has_entities(const storage::store& from, const std::string& tenant) {
  if (from.last_position("team-manager/" + tenant).value_or(0) > 0)
    return true;
  return nodes::addresses_of_tenant(from, tenant).map([](const auto& x) { return !x.empty(); });
}

/// Empty if the league has none, or has no teams.
std::string stored_time_zone(const storage::store& from, const std::string& league) {
  const auto teams = nodes::read_state_of<actors::TeamManagerState>(from, "team-manager/" + league);
  return teams ? actors::league_time_zone(*teams) : std::string{};
}

} // namespace

std::string people_directory::team_name(const std::string& tenant, const std::string& team) const {
  const auto at = team_names.find({tenant, team});
  return at == team_names.end() || at->second.empty() ? team : at->second;
}

tl::expected<std::vector<std::string>, refusal> tenants_of_league(const storage::store& from,
                                                                  const std::string& league) {
  if (auto wrong = check_key(field_names::league_key, league))
    return refuse(INVALID_ARGUMENT, *wrong);
  const std::string tenant{pyramid_of(league)};
  const auto exists = has_entities(from, tenant);
  if (!exists)
    return tl::unexpected{actors::to_refusal(exists.error())};
  if (auto whole = nodes::check_not_loading(from, tenant); !whole)
    return tl::unexpected{std::move(whole.error())};
  if (!*exists)
    return refuse(
      NOT_FOUND,
      phrase("people.no-league", "There is no league with the key \"{key}\".", {{"key", tenant}}));
  return server::joined_tenants(from, tenant);
}

tl::expected<people_directory, refusal> read_directory(const storage::store& from,
                                                       const std::string& league) {
  auto tenants = tenants_of_league(from, league);
  if (!tenants)
    return tl::unexpected{std::move(tenants.error())};
  people_directory out;
  out.tenants = std::move(*tenants);
  return update_directory(out, from).map([&out] { return std::move(out); });
}

tl::expected<void, refusal> update_directory(people_directory& directory,
                                             const storage::store& from) {
  auto has_changed = false;
  for (const auto& tenant : directory.tenants) {
    const auto changed = directory.records[tenant].update(tenant, from, directory.views.get());
    if (!changed)
      return tl::unexpected{changed.error()};
    has_changed = has_changed || *changed;
  }
  if (has_changed)
    assemble_people(directory);
  directory.time_zone = stored_time_zone(from, directory.tenants.front());
  // A load may have begun since.
  return nodes::check_not_loading(from, directory.tenants.front());
}

std::vector<const person*> bearers_of(const people_directory& directory,
                                      const std::set<std::string>& names) {
  std::vector<size_t> found;
  for (const auto& name : names)
    if (const auto at = directory.names.find(comparable_name(name)); at != directory.names.end())
      found.insert(found.end(), at->second.begin(), at->second.end());
  return people_at(directory, std::move(found));
}

const person* find_by_id(const people_directory& directory, const std::string& id) {
  const auto found = std::ranges::find_if(directory.people, [&id](const person& x) {
    return std::ranges::count(x.ids, id) > 0 || has_key(x, key_kind::account, id);
  });
  return found == directory.people.end() ? nullptr : &*found;
}

/// Someone who may be either of two different people is joined to neither.
std::vector<person> find_by_name(const people_directory& directory, std::string_view name) {
  std::vector<person> out;
  for (const auto* who : bearers_of(directory, {std::string{name}})) {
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

std::vector<const person*> search_by_name(const people_directory& directory,
                                          std::string_view search) {
  const auto starts = folded_words(search);
  std::vector<size_t> found;
  for (const auto& entry : directory.names)
    if (std::ranges::all_of(starts, [&name = entry.first](const std::string& x) {
          return name.starts_with(x) || name.find(' ' + x) != std::string::npos;
        }))
      found.insert(found.end(), entry.second.begin(), entry.second.end());
  return people_at(directory, std::move(found));
}

} // namespace touchline::people
