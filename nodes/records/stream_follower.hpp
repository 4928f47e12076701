// Keeps something that was computed from a stream up to date, by reading only the new records.
#pragma once

#include "messages/runtime/record.pb.h"
#include "storage/store.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

namespace touchline::nodes {

/// How far a reader has come.
struct stream_place {
  std::uint64_t position = 0;
  /// The record at `position` deleted the entity.
  bool has_ended = false;
};

/// Gives `take` the records after `place` up to the position `last`, which the caller has read from
/// the store. `take` gets null for a record that cannot be parsed.
///
/// Calls `restart` when the records so far no longer hold: because the entity was deleted, because
/// the stream is shorter than before, or because a person was erased from it. The caller must then
/// forget them, and gets all records that there are now.
///
/// Both functions run under the handler guard, so they may call an entity's `apply`, but must not
/// read the store or take a lock. After a failure, discard what they computed. Blocked entities are
/// read too, because erasures must reach them.
storage::result<void> follow_stream(const storage::store& from, const std::string& address,
                                    stream_place& place, std::uint64_t last,
                                    const std::function<void()>& restart,
                                    const std::function<void(const Record*)>& take);

/// Follows an entity's state through all its records, and calls `changed(state, record)` after each
/// one that has events. The rules of `follow_stream` apply to `changed`.
template <class Entity, class Changed>
storage::result<void> replay_history(const storage::store& from, const std::string& address,
                                     const Changed& changed) {
  typename Entity::state state;
  typename Entity::event event;
  const auto take = [&](const Record* record) {
    if (!record || record->event().empty())
      return;
    for (const auto& stored : record->event())
      if (event.ParseFromString(stored))
        Entity::apply(state, event);
    changed(std::as_const(state), *record);
  };
  stream_place place;
  return follow_stream(
    from, address, place, UINT64_MAX, [&state] { state = {}; }, take);
}

} // namespace touchline::nodes
