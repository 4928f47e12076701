// A minimum-cost flow with convex costs, by successive shortest paths.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace touchline::cluster {

/// Carries units to one sink. After each unit, the total cost is the lowest possible for the units
/// sent so far. The result depends only on the order of the calls.
class min_cost_flow {
public:
  static constexpr size_t sink = 0;

  /// The first unit on an edge costs `cost`, and each further one `step` more than the one before.
  /// Neither may be negative.
  struct edge {
    size_t from = 0;
    size_t to = 0;
    size_t capacity = 1;
    int64_t cost = 0;
    int64_t step = 0;
  };

  size_t add_vertex();

  /// Returns the edge's number. Once units have been sent, edges may start only at new vertices.
  size_t add_edge(const edge& x);

  /// Sends one more unit, rerouting earlier ones if that is cheaper. Does nothing if there is no
  /// capacity left.
  void send_from(size_t source);

  bool is_used(size_t number) const { return units_[number] > 0; }

private:
  std::vector<edge> edges_;
  std::vector<size_t> units_;
  /// By vertex, the edges that start or end there.
  std::vector<std::vector<size_t>> edges_at_ = std::vector<std::vector<size_t>>(1);
};

} // namespace touchline::cluster
