#include "nodes/cluster/replicas/parts/follower_watch.hpp"

#include <algorithm>

namespace touchline::cluster {

follower_needs follower_watch::needs(const consensus::core& core, bool leads,
                                     int64_t now_ms) const {
  follower_needs out;
  const auto is_copying = now_ms - served_ms_ < max_absence_ms;
  const auto& servers = core.members().servers;
  for (const auto& server : servers) {
    const auto is_other = server.id != core.id();
    const auto is_connected = network_.connected(consensus::node_of(server.id));
    if (is_other && !is_connected)
      out.are_all_connected = false;
    if (!leads)
      continue;
    // Sending an entry takes the term of the one before it.
    if (const auto match = core.match_index(server.id); is_other && is_connected && match > 0)
      out.wanted.push_back(match);
    if (const auto offered = core.offered_index(server.id);
        offered > 0 && (is_copying || is_connected))
      out.offered = out.offered == 0 ? offered : std::min(out.offered, offered);
  }
  out.is_progress_unknown = leads && out.wanted.size() + 1 < servers.size();
  return out;
}

} // namespace touchline::cluster
