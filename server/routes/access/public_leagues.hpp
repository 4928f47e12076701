// Lets visitors read the leagues whose audience is EVERYBODY at a gateway without public reads.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "server/routes/access/league_sources.hpp"

#include <atomic>
#include <functional>

namespace touchline::front {

/// Thread safe.
class public_leagues {
public:
  /// Calls `done` with whether the league that a read names is public. The list of leagues, the
  /// search and live events, which are filtered league by league, are open while any league is
  /// public.
  void admit(const exchange& x, const league_sources& from, std::function<void(bool)> done);

private:
  /// The last answer, for when the index cannot be asked.
  std::atomic<bool> has_any_ = false;
};

} // namespace touchline::front
