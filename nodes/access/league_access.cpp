#include "nodes/access/league_access.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/membership_report.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"

namespace touchline::nodes {

std::unique_ptr<entity_client> league_access::make_client(const send_options& options) {
  auto limits = sending();
  if (options.timeout)
    limits.deadline_ms = options.timeout->count();
  auto made = std::make_unique<actors::client>(system(), routes(), actors::system_clock(), limits);
  made->speak_for(options.by);
  made->stop_asking_on([this] { return failure(); });
  return made;
}

tl::expected<uint32_t, refusal> cluster_access::revision() {
  return read_map(*this).map(cluster::finished_revision);
}

} // namespace touchline::nodes
