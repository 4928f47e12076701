#include "nodes/erasure/node_purge.hpp"

namespace touchline::nodes {

tl::expected<purge_report, refusal> purge_nodes(league_access&, const std::function<bool()>&) {
  return purge_report{};
}

} // namespace touchline::nodes
