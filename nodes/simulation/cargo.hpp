// What a simulated message is for a link with limited bandwidth.
#pragma once

#include <cstddef>
#include <cstdint>

namespace touchline::simulated {

/// The size of a message, and how a connection queues it.
struct cargo {
  enum class kind : uint8_t { other, consensus, snapshot };

  /// By default, those of a short command or reply.
  size_t bytes = 200;
  kind what = kind::other;
  /// Of consensus; see `consensus::outgoing`.
  uint32_t partition = 0;
  bool may_overtake = false;
};

} // namespace touchline::simulated
