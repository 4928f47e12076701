#include "server/routes/access/league_sources.hpp"

#include "nodes/front/client/replica_access.hpp"

namespace touchline::front {

replica_services::replica_services(gateway& runtime, replica_client& replicas)
  : access{access_through_replicas(runtime.access, replicas)},
    shown{runtime.reader, consistency::replica, runtime.time},
    published{*access, shown, runtime.time, &replicas},
    homes{runtime, *access, consistency::replica, published} {
  models.start();
}

void replica_services::close() {
  models.close();
  homes.close();
  published.close();
}

} // namespace touchline::front
