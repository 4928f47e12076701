// Condenses an entity's records to what they say about people.
#pragma once

#include "nodes/erasure/stored_tenant.hpp"
#include "nodes/erasure/traces.pb.h"

#include <functional>
#include <string>

namespace touchline::nodes {

/// The same records always give the same result. `also` gets every part of the messages that have
/// anything personal.
storage::result<EntityTraces> read_entity_traces(
  const storage::store& from, const std::string& address, const entity_remains& remains,
  const std::function<void(const message_part&)>& also);

} // namespace touchline::nodes
