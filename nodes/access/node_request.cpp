#include "nodes/access/node_request.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/embedded_access.hpp"

namespace touchline::nodes {

tl::expected<cluster::Reply, refusal> ask_node(league_access& access,
                                               const cluster::Request& request) {
  if (auto* connected = dynamic_cast<cluster_access*>(&access))
    return connected->ask(request);
  return dynamic_cast<embedded_access&>(access).node().ask(request);
}

} // namespace touchline::nodes
