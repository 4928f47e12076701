// The people of a league: present and former players, referees, account holders, and anyone who is
// known only by a name on a team sheet or a goal. People who have been erased are not in it.
#pragma once

#include "messages/runtime/error.hpp"
#include "server/people/person.hpp"
#include "server/people/tenant_records.hpp"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace touchline::people {

/// For each `comparable_name`, the positions of the people who have or had it.
using name_index = std::unordered_map<std::string, std::vector<size_t>>;

struct people_directory {
  /// A team's name, or its key if it has none.
  std::string team_name(const std::string& tenant, const std::string& team) const;

  /// The league's key, followed by those of the leagues that have joined it.
  std::vector<std::string> tenants;
  /// Sorted by name, then by id.
  std::vector<person> people;
  std::map<tenant_key, std::string> team_names;
  name_index names;
  /// By tenant.
  std::map<std::string, tenant_records> records;
  /// The league's time zone. Empty if it has none.
  std::string time_zone{};
  /// Null outside a gateway, where everything is read from the store.
  std::shared_ptr<view_reader> views{};
};

/// The directory's `tenants` alone, which reads no records.
tl::expected<std::vector<std::string>, refusal> tenants_of_league(const storage::store& from,
                                                                  const std::string& league);

/// `league` is the key of the league, of one of its divisions or of a league that has joined it.
/// This reads all of the league's records, so it must not run on a visitor's queue. NOT_FOUND if
/// there is no such league.
tl::expected<people_directory, refusal> read_directory(const storage::store& from,
                                                       const std::string& league);

/// Brings a directory up to date for its `tenants`; see `tenant_records::update`.
tl::expected<void, refusal> update_directory(people_directory& directory,
                                             const storage::store& from);

/// Everyone who has or had one of these names, in the directory's order.
std::vector<const person*> bearers_of(const people_directory& directory,
                                      const std::set<std::string>& names);

/// Takes any of a person's ids, or the name of their own account. Null if there is nobody.
const person* find_by_id(const people_directory& directory, const std::string& id);

/// Everyone who has or had this name. Likely duplicates are returned as one person.
std::vector<person> find_by_name(const people_directory& directory, std::string_view name);

/// The ids of the likely duplicates that `find_by_name` returns as one person with this one.
std::vector<std::string> duplicates_listed_with(const people_directory& directory,
                                                const person& who);

/// The person together with the records that have these ids.
person with_records(const people_directory& directory, person who,
                    const std::vector<std::string>& ids);

/// The people with a name in which each word of `search` begins a word.
std::vector<const person*> search_by_name(const people_directory& directory,
                                          std::string_view search);

} // namespace touchline::people
