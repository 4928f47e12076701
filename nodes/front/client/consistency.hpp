// How up to date the answer to a read must be. See docs/developer/consistency.md.
#pragma once

#include <cstdint>
#include <limits>
#include <string_view>

namespace touchline::front {

enum class consistency : uint8_t { leader, linearizable, replica };

/// As the header Touchline-Consistency and the metrics spell it.
constexpr std::string_view name_of(consistency level) {
  if (level == consistency::leader)
    return "leader";
  return level == consistency::replica ? "replica" : "linearizable";
}

/// A time that no record is newer than.
inline constexpr int64_t any_time_ms = std::numeric_limits<int64_t>::max();

/// What a request asks of its read.
struct read_requirement {
  consistency level = consistency::leader;
  /// The position that the entity must have reached.
  uint64_t min_position = 0;
  /// The entity must not have changed after this time, in milliseconds since 1970. It is set when
  /// the permission to read it is stale.
  int64_t changed_until_ms = any_time_ms;
};

} // namespace touchline::front
