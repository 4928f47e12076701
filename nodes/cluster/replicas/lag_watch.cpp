#include "nodes/cluster/replicas/lag_watch.hpp"

#include <algorithm>

namespace touchline::cluster {

bool lag_watch::look(int64_t now_ms, uint64_t committed, const members& all) {
  if (marked_ms_ == 0 || now_ms - marked_ms_ >= lag_patience_ms) {
    due_ = mark_;
    mark_ = committed;
    marked_ms_ = now_ms;
  }
  std::vector<uint32_t> found;
  for (auto& [id, match] : all)
    if (match < due_)
      found.push_back(consensus::node_of(id));
  std::ranges::sort(found);
  // A node that came back empty is a new member beside its old one.
  found.erase(std::ranges::unique(found).begin(), found.end());
  return std::exchange(behind_, std::move(found)) != behind_;
}

} // namespace touchline::cluster
