// Runs a sandbox's cluster on a thread of its own, with virtual time following real time.
#pragma once

#include "nodes/command_line/sandbox/sandbox_cluster.hpp"

#include <atomic>
#include <future>
#include <mutex>
#include <thread>

namespace touchline::sandbox {

class cluster_thread {
public:
  /// Starts no node. Throws what the cluster's constructor throws.
  explicit cluster_thread(sandbox_plan plan);

  /// Runs `job` on the thread and waits for it. Meanwhile, virtual time passes as fast as it can,
  /// and the real ports wait. Throws what `job` throws. For one caller at a time.
  template <class Job>
  auto call(Job job) {
    std::packaged_task<decltype(job(std::declval<sandbox_cluster&>()))(sandbox_cluster&)> task{job};
    auto result = task.get_future();
    // The thread owns the task, so that it outlives its own call.
    post([shared = std::make_shared<decltype(task)>(std::move(task))](sandbox_cluster& x) {
      (*shared)(x);
    });
    return result.get();
  }

  /// The cluster's time of day.
  int64_t now_ms() const noexcept { return now_ms_; }

private:
  using job_function = std::function<void(sandbox_cluster&)>;

  void post(job_function job);
  job_function take_job();
  void follow_real_time(sandbox_cluster& cluster, const std::stop_token& stop);

  std::mutex mutex_;
  job_function job_;
  std::atomic<int64_t> now_ms_ = 0;
  std::jthread thread_;
};

} // namespace touchline::sandbox
