// A cluster whose store is read from any replica, for code that reads `league_access::store`.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/front/client/replica_client.hpp"

#include <memory>

namespace touchline::front {

/// `store` may be stale; see `replica_client::staleness_since`. Everything else goes to the
/// leaders. Both arguments must outlive the result.
std::unique_ptr<nodes::league_access> access_through_replicas(nodes::league_access& leaders,
                                                              replica_client& replicas);

} // namespace touchline::front
