// Lets visitors read the leagues whose audience is EVERYBODY at a gateway without public reads.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "server/routes/shown_leagues.hpp"

#include <atomic>
#include <cstdint>
#include <functional>

namespace touchline::front {

/// Thread safe.
class public_leagues {
public:
  /// The arguments must outlive it.
  public_leagues(gateway& runtime, shown_leagues& shown) : runtime_{runtime}, shown_{shown} {}

  /// Calls `done` with whether the league that a read names is public. The list of leagues, the
  /// search and live events, which are filtered league by league, are open while any league is
  /// public.
  void admit(const exchange& x, std::function<void(bool)> done);

  /// The next visitor finds out again whether any league is public.
  void forget() { known_until_ms_ = 0; }

private:
  /// Blocks; for the store worker.
  bool search();

  gateway& runtime_;
  shown_leagues& shown_;
  std::atomic<bool> has_any_ = false;
  std::atomic<int64_t> known_until_ms_ = 0;
};

} // namespace touchline::front
