// Real results as a load: each one goes on to the league's table and to both teams.
#pragma once

#include "bench/cluster/trial_cluster.hpp"

namespace touchline::bench {

class result_load {
public:
  /// Creates the leagues, their teams and their fixture lists.
  explicit result_load(trial_cluster& cluster, uint32_t league_count = 64, uint32_t teams = 20);

  /// Gives each league a durable subscription, so that its feed is collected.
  void subscribe();

  uint32_t matches() const { return leagues_ * teams_ * (teams_ - 1); }

  /// Sends `result.create` with so many under way, for `duration` or until every match has been
  /// played. The rate includes the time until the last flow has ended.
  load_figures measure(size_t clients, steady::duration duration);

private:
  trial_cluster& cluster_;
  uint32_t leagues_;
  uint32_t teams_;
  uint32_t sent_ = 0;
};

} // namespace touchline::bench
