// Real results as a load: each one goes on to the league's table and to both teams.
#pragma once

#include "bench/cluster/trial_cluster.hpp"

namespace touchline::bench {

class result_load {
public:
  /// Creates the leagues, their teams and their fixture lists.
  explicit result_load(trial_cluster& cluster);

  /// Sends `result.create` with so many under way, for `duration` or until every match has been
  /// played. The rate includes the time until the last flow has ended.
  load_figures measure(size_t clients, steady::duration duration);

private:
  trial_cluster& cluster_;
  uint32_t sent_ = 0;
};

} // namespace touchline::bench
