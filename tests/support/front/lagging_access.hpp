// A node whose store can lack what its journal has acknowledged, as on a slow disk.
#pragma once

#include "storage/streams/memory_store.hpp"
#include "tests/support/front/forwarding_access.hpp"

#include <atomic>

namespace touchline::testing {

struct lagging_access final : forwarding_access {
  using forwarding_access::forwarding_access;

  const storage::store& store() const noexcept override {
    return is_behind ? empty : forwarding_access::store();
  }

  bool wait_until_readable(int64_t timeout_ms) override {
    if (catches_up)
      is_behind = false;
    return !is_behind && forwarding_access::wait_until_readable(timeout_ms);
  }

  std::atomic<bool> is_behind = false;
  std::atomic<bool> catches_up = false;
  const storage::memory_store empty{};
};

} // namespace touchline::testing
