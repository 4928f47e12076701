// Everything that is stored for one tenant and can mention a person.
#pragma once

#include "actors/runtime/entities/record_parts.hpp"
#include "storage/store.hpp"

#include <compare>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace touchline::nodes {

/// What is stored for an entity besides its records and its snapshot.
struct entity_remains {
  /// Its tombstone's record; empty if it has none.
  std::string tombstone;
  std::vector<std::string> dead_letters;
};

/// By address.
using tenant_entities = std::map<std::string, entity_remains>;

/// The tenant's entities, deleted ones included. The operators' audit log is not among them,
/// because a tenant's administrator must be able neither to search it nor to strike from it.
storage::result<tenant_entities> entities_of_tenant(const storage::store& from,
                                                    const std::string& tenant);

/// Visits all records of an entity, until the visitor returns false.
storage::result<void> read_whole_stream(const storage::store& from, const std::string& address,
                                        const storage::record_visitor& visit);

/// Visits the messages and texts of entities' records, tombstones and dead letters. `begin` is
/// called before each of those.
storage::result<void> visit_entities(
  const storage::store& from, const tenant_entities& entities,
  const std::function<void(const std::string& address, const Cause& cause)>& begin,
  const actors::stored_visitor& visitor);

/// One way in which a person appears in the records. Any part can be empty.
struct person_sighting {
  std::string id;
  std::string name;
  std::string group;
  std::vector<std::string> details;

  friend auto operator<=>(const person_sighting&, const person_sighting&) = default;
};

person_sighting sighting_of(const message_part& part);

/// Adds the sightings in these entities.
storage::result<void> add_sightings(const storage::store& from, const tenant_entities& entities,
                                    std::set<person_sighting>& out);

/// All different sightings in a tenant, sorted. It reads all of the tenant's records.
storage::result<std::vector<person_sighting>> read_sightings(const storage::store& from,
                                                             const std::string& tenant);

} // namespace touchline::nodes
