// Carries out queued erasures on the node that leads their queue.
#pragma once

#include "nodes/access/periodic_thread.hpp"
#include "nodes/command_line/serving/background_tasks.hpp"

#include <caf/telemetry/int_gauge.hpp>

#include <cstdint>

namespace touchline::nodes {

/// Runs on its own thread until it is destroyed. Another node continues what this one leaves.
class erasure_worker {
public:
  explicit erasure_worker(task_host host);

private:
  void look();

  task_host host_;
  caf::telemetry::int_gauge* pending_;
  job_retries retries_;
  /// The queue's position when it was last found empty.
  uint64_t idle_position_ = 0;
  periodic_thread thread_;
};

} // namespace touchline::nodes
