#include "nodes/cluster/membership/min_cost_flow.hpp"

#include <limits>
#include <queue>

namespace touchline::cluster {

size_t min_cost_flow::add_vertex() {
  edges_at_.emplace_back();
  return edges_at_.size() - 1;
}

size_t min_cost_flow::add_edge(const edge& x) {
  const auto number = edges_.size();
  edges_.push_back(x);
  units_.push_back(0);
  edges_at_[x.from].push_back(number);
  edges_at_[x.to].push_back(number);
  return number;
}

/// Bellman-Ford, because taking a unit back along an edge has a negative cost.
void min_cost_flow::send_from(size_t source) {
  constexpr auto unreached = std::numeric_limits<int64_t>::max();
  struct label {
    int64_t distance = unreached;
    size_t via = 0;
    bool is_queued = false;
  };
  std::vector<label> labels(edges_at_.size());
  labels[source].distance = 0;
  std::queue<size_t> open;
  for (open.push(source); !open.empty(); open.pop()) {
    const auto at = open.front();
    labels[at].is_queued = false;
    for (const auto number : edges_at_[at]) {
      const auto& x = edges_[number];
      const auto is_forward = x.from == at;
      if (units_[number] == (is_forward ? x.capacity : 0))
        continue;
      const auto next_unit = x.cost + x.step * static_cast<int64_t>(units_[number]);
      const auto distance = labels[at].distance + (is_forward ? next_unit : x.step - next_unit);
      const auto other = is_forward ? x.to : x.from;
      if (distance >= labels[other].distance)
        continue;
      if (other != sink && !labels[other].is_queued)
        open.push(other);
      labels[other] = {distance, number, true};
    }
  }
  if (labels[sink].distance == unreached)
    return;
  for (auto at = sink; at != source;) {
    const auto number = labels[at].via;
    const auto& x = edges_[number];
    units_[number] = x.to == at ? units_[number] + 1 : units_[number] - 1;
    at = x.to == at ? x.from : x.to;
  }
}

} // namespace touchline::cluster
