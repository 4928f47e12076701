// Crashes nodes at the exact steps that a test has chosen.
#pragma once

#include "nodes/simulation/kit/event_log.hpp"
#include "nodes/simulation/simulated_cluster.hpp"
#include "touchline/testing.hpp"

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

namespace touchline::simulated {

/// A record, or a call of an effect.
struct crash_step {
  std::string address;
  uint32_t message = 0;
  /// The same when the step is repeated.
  std::string id;
  bool is_reply = false;
};

class planned_crashes {
public:
  planned_crashes(simulated_cluster& cluster, event_log& log) : cluster_{cluster}, log_{log} {}

  void set_plan(testing::crash_plan plan);
  void stop() noexcept { plan_.times = 0; }
  uint32_t count() const noexcept { return count_; }

  /// Halts the node if the plan says so.
  void reach(testing::crash_point point, uint32_t node, const crash_step& step);

  /// See cluster_observer.
  void submitting(uint32_t node, const storage::write_batch& batch, storage::commit_token token);
  void resuming(caf::resumable& job);
  void node_ended(uint32_t node);

private:
  crash_step step_of(const std::string& address, const Record& record);
  bool matches(testing::crash_point point, const crash_step& step) const;

  simulated_cluster& cluster_;
  event_log& log_;
  testing::crash_plan plan_{.times = 0};
  uint32_t count_ = 0;
  std::set<std::tuple<testing::crash_point, std::string, std::string>> passed_;
  /// By node and token.
  std::map<std::pair<uint32_t, storage::commit_token>, crash_step> uncommitted_;
  /// The message of each call, by caller and id. The record that ends a call has only its id.
  std::map<std::pair<std::string, uint64_t>, uint32_t> called_;
};

} // namespace touchline::simulated
