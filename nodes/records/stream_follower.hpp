// Keeps something that was computed from a stream up to date, by reading only the new records.
#pragma once

#include "messages/runtime/record.pb.h"
#include "storage/store.hpp"

#include <cstdint>
#include <functional>
#include <string>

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
storage::result<void> follow_stream(const storage::store& from, const std::string& address,
                                    stream_place& place, std::uint64_t last,
                                    const std::function<void()>& restart,
                                    const std::function<void(const Record*)>& take);

} // namespace touchline::nodes
