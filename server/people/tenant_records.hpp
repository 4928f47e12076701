// What the records of all entities of one tenant say about people.
#pragma once

#include "messages/runtime/error.hpp"
#include "nodes/erasure/trace_index.hpp"
#include "server/people/people_rows.pb.h"

#include <map>
#include <optional>
#include <string>

namespace touchline {
class view_reader;
} // namespace touchline

namespace touchline::people {

struct tenant_records {
  /// Reads the entities that have changed, and returns whether there were any. It takes them from
  /// `views` where it can, and from the store if that is null. After a failure, discard it.
  tl::expected<bool, refusal> update(const std::string& tenant, const storage::store& from,
                                     view_reader* views);

  nodes::trace_index traces;
  /// By address, without their traces.
  std::map<std::string, server::EntityPeople> entities;
  /// Each changes with its entity. Without one, the entity is read again by every update.
  std::map<std::string, std::optional<uint64_t>> versions;
};

} // namespace touchline::people
