// How up to date the answer to a read must be. See docs/developer/consistency.md.
#pragma once

#include <cstdint>
#include <string_view>

namespace touchline::front {

enum class consistency : uint8_t { leader, linearizable, replica };

/// As the header Touchline-Consistency and the metrics spell it.
constexpr std::string_view name_of(consistency level) {
  if (level == consistency::leader)
    return "leader";
  return level == consistency::replica ? "replica" : "linearizable";
}

/// What a request asks of its read.
struct read_requirement {
  consistency level = consistency::leader;
  /// The position that the entity must have reached.
  uint64_t min_position = 0;
};

} // namespace touchline::front
