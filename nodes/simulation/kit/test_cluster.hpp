// A simulated cluster that a test drives step by step. It decides when faults happen and which time
// can be skipped.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "nodes/simulation/cluster_checks.hpp"
#include "nodes/simulation/kit/simulated_effects.hpp"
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
class test_cluster : cluster_observer {
public:
  test_cluster(uint64_t seed, const testing::simulation_options& options);
  ~test_cluster() override;

  answer ask(const message_info& info, const google::protobuf::Message& body);
  uint64_t send(const message_info& info, const google::protobuf::Message& body);
  answer wait(uint64_t request);
  const test_request& request_at(uint64_t request) { return requests_.at(request); }
  answer retry(const std::string& letter_id);
  void unload();
  void run_for(int64_t ms);
  int64_t now_ms() const { return calendar_.now_ms(); }
  std::vector<std::string> finish();

  /// Lets the cluster settle, and returns a disk with everything that is committed.
  const storage::store& settled_store();

  simulated_effects& effects() noexcept { return effects_; }
  planned_crashes& crashes() noexcept { return crashes_; }
  const event_log& log() const noexcept { return log_; }

  /// Null without faults.
  const misfortune* faults() const noexcept { return faults_.get(); }

  /// The same for two runs only if the same happened in both.
  uint64_t trace() { return cluster_.seen().value(); }

private:
  using condition = std::function<bool()>;

  void node_started(uint32_t node) override;
  void node_ended(uint32_t node) override;
  void submitting(uint32_t node, const storage::write_batch& batch,
                  storage::commit_token token) override;
  void resuming(caf::resumable& job) override { crashes_.resuming(job); }
  void note(const std::string& text) override { log_.add(text); }

  uint64_t add_request(const message_info& info, const google::protobuf::Message& body);
  answer await_answer(test_request& x);
  void wait_for_late_answer(const condition& is_answered);

  void begin_faults();
  void end_faults();
  void aim_at(const std::string& address);

  bool settle(const condition& is_interrupted = {}, std::optional<int64_t> end_ms = {});
  bool is_idle(int64_t due_ms);
  std::optional<int64_t> next_due_ms();
  void skip_to(int64_t time_ms);

  entity_watchers watchers_;
  simulated_cluster cluster_;
  /// The time of day for entities. It runs with the cluster's time, and jumps over idle periods.
  /// Heartbeats and timeouts use the nodes' steady clocks, which do not jump with it.
  simulated_clock& calendar_;
  event_log log_{calendar_};
  request_table requests_{cluster_, log_};
  planned_crashes crashes_{cluster_, log_};
  simulated_effects effects_{cluster_, crashes_, log_};
  std::unique_ptr<misfortune> faults_;
  /// When a step of the test last got a fault of its own.
  int64_t struck_us_ = 0;
  /// How many more decisions may be followed by a crash of their node in this step.
  uint32_t aimed_crashes_left_ = 0;
  bool has_aimed_ = false;
  bool is_finished_ = false;
  /// The cluster failed to settle once, and is not waited for again.
  bool is_restless_ = false;
  /// The calendar has stopped, so no call may wait for its rate.
  bool has_stopped_rates_ = false;
  /// The dispatchers may not know yet of a changed pause, or of a new leader's standing effects.
  bool dispatchers_lag_ = false;
};

} // namespace touchline::simulated
