// A simulated cluster that a test drives step by step. It decides when faults happen and which time
// can be skipped.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "nodes/simulation/cluster_checks.hpp"
#include "nodes/simulation/kit/watched_entity.hpp"
#include "nodes/simulation/misfortune.hpp"
#include "nodes/simulation/simulated_cluster.hpp"
#include "touchline/testing.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::simulated {

/// Runs the installed application. See testing::simulation for its functions.
class test_cluster {
public:
  test_cluster(uint64_t seed, const testing::simulation_options& options);
  ~test_cluster();

  answer ask(const message_info& info, const google::protobuf::Message& body);
  void run_for(int64_t ms);
  int64_t now_ms() const { return calendar_.now_ms(); }
  std::vector<std::string> finish();

  /// Lets the cluster settle, and returns a disk with everything that is committed.
  const storage::store& settled_store();

  /// Null without faults.
  const misfortune* faults() const noexcept { return faults_.get(); }

  /// The same for two runs only if the same happened in both.
  uint64_t trace() { return cluster_.seen().value(); }

private:
  struct request;
  using condition = std::function<bool()>;

  answer exchange(const header& head, const outgoing_message& message);
  void wait_for_late_answer(const condition& is_answered);
  void send_until_answered(const std::shared_ptr<request>& x);

  void begin_faults();
  void end_faults();
  void aim_at(const std::string& address);

  bool settle(int64_t limit_us, const condition& is_interrupted = {});
  std::optional<int64_t> next_timer_ms();
  void skip_to(int64_t time_ms);

  entity_watchers watchers_;
  simulated_cluster cluster_;
  /// The time of day for entities. It runs with the cluster's time, and jumps over idle periods.
  /// Heartbeats and timeouts use the nodes' steady clocks, which do not jump with it.
  simulated_clock& calendar_;
  std::unique_ptr<misfortune> faults_;
  /// How many more decisions may be followed by a crash of their node in this step.
  uint32_t aimed_crashes_left_ = 0;
  bool has_aimed_ = false;
  bool is_finished_ = false;
  /// The cluster failed to settle once, and is not waited for again.
  bool is_restless_ = false;
  uint64_t requests_ = 0;
  std::vector<acknowledged_command> acknowledged_;
};

} // namespace touchline::simulated
