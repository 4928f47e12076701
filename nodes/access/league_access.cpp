#include "nodes/access/league_access.hpp"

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

} // namespace touchline::nodes
