// Follows an entity's state through all of its records.
#pragma once

#include "nodes/erasure/stored_tenant.hpp"

#include <string>

namespace touchline::people {

/// Calls `changed(state, time_ms)` after each record that has events.
template <class Entity, class Changed>
storage::result<void> replay_entity(const storage::store& from, const std::string& address,
                                    const Changed& changed) {
  typename Entity::state state;
  typename Entity::event event;
  Record record;
  return nodes::read_whole_stream(from, address, [&](uint64_t, std::string_view bytes) {
    if (!record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))
        || record.event().empty())
      return true;
    for (const auto& stored : record.event())
      if (event.ParseFromString(stored))
        Entity::apply(state, event);
    // A retention period must not start early because a clock was behind.
    changed(state, record.behind_ms() == 0 ? record.cause().time_ms()
                                           : record.handled_ms() + record.behind_ms());
    return true;
  });
}

} // namespace touchline::people
