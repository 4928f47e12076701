// Lets visitors read the leagues whose audience is EVERYBODY at a gateway without public reads.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "server/routes/league_index.hpp"
#include "server/routes/shown_leagues.hpp"

#include <atomic>
#include <functional>

namespace touchline::front {

/// Thread safe.
class public_leagues {
public:
  /// The arguments must outlive it.
  public_leagues(gateway& runtime, shown_leagues& shown, league_index& index)
    : runtime_{runtime},
      shown_{shown},
      index_{index} {}

  /// Calls `done` with whether the league that a read names is public. The list of leagues, the
  /// search and live events, which are filtered league by league, are open while any league is
  /// public.
  void admit(const exchange& x, std::function<void(bool)> done);

private:
  gateway& runtime_;
  shown_leagues& shown_;
  league_index& index_;
  /// The last answer, for when the index cannot be asked.
  std::atomic<bool> has_any_ = false;
};

} // namespace touchline::front
