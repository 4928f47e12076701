// The two numbers that say which messages, fields and enum values may be used (revision.hpp).
#pragma once

#include <cstdint>

namespace touchline {

/// A revision of the application, and one of the runtime. They advance independently, because an
/// application can be rebuilt with a new Touchline release, or add to its own messages without one.
struct revision_pair {
  uint32_t application = 0;
  uint32_t runtime = 0;

  /// Whether this has everything that `other` has.
  bool includes(revision_pair other) const noexcept {
    return application >= other.application && runtime >= other.runtime;
  }

  bool operator==(const revision_pair&) const = default;
};

} // namespace touchline
