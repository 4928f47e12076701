// Carries out queued erasures on the node that leads their queue.
#pragma once

#include "nodes/command_line/background_tasks.hpp"

#include <caf/telemetry/counter.hpp>
#include <caf/telemetry/int_gauge.hpp>

#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <thread>

namespace touchline::nodes {

/// Runs on its own thread until it is destroyed. Another node continues what this one leaves.
class erasure_worker {
public:
  explicit erasure_worker(task_host host);
  erasure_worker(const erasure_worker&) = delete;
  erasure_worker& operator=(const erasure_worker&) = delete;
  ~erasure_worker();

private:
  void run();
  void look();
  bool is_ending();

  task_host host_;
  caf::telemetry::int_gauge* pending_;
  caf::telemetry::int_counter* failures_;
  /// The queue's position when it was last found empty.
  uint64_t idle_position_ = 0;
  int64_t retry_ms_ = 0;
  std::mutex mutex_;
  std::condition_variable ending_came_;
  bool ending_ = false;
  std::thread thread_;
};

} // namespace touchline::nodes
