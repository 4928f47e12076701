#include "nodes/command_line/sandbox/cluster_thread.hpp"

#include <csignal>

namespace touchline::sandbox {

namespace {

/// The longest real delay before a simulated timer fires.
constexpr int tick_ms = 4;

/// After a delay, time catches up in steps of this size, so that real clients get their turns.
constexpr int64_t max_step_us = 20'000;

/// A longer delay is not made up for.
constexpr int64_t max_delay_us = 10'000'000;

} // namespace

cluster_thread::cluster_thread(sandbox_plan plan) {
  std::promise<void> created;
  auto result = created.get_future();
  thread_ = std::jthread{
    [this, &plan, created = std::move(created)](const std::stop_token& stop) mutable {
      // Ctrl-C has to interrupt what the shell's thread is reading.
      sigset_t signals;
      sigfillset(&signals);
      ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);
      std::unique_ptr<sandbox_cluster> cluster;
      try {
        cluster = std::make_unique<sandbox_cluster>(std::move(plan));
      } catch (const std::exception&) {
        return created.set_exception(std::current_exception());
      }
      created.set_value();
      follow_real_time(*cluster, stop);
    }};
  result.get();
}

void cluster_thread::post(job_function job) {
  const std::lock_guard guard{mutex_};
  job_ = std::move(job);
}

cluster_thread::job_function cluster_thread::take_job() {
  const std::lock_guard guard{mutex_};
  return std::exchange(job_, {});
}

void cluster_thread::follow_real_time(sandbox_cluster& cluster, const std::stop_token& stop) {
  using std::chrono::steady_clock;
  int64_t delay_us = 0;
  for (auto last = steady_clock::now(); !stop.stop_requested();) {
    if (const auto job = take_job()) {
      job(cluster);
      last = steady_clock::now();
    }
    now_ms_ = cluster.nodes().hosts().now_ms();
    cluster.ports().exchange(tick_ms);
    const auto passed = std::chrono::floor<std::chrono::microseconds>(steady_clock::now() - last);
    last += passed;
    delay_us = std::min(delay_us + passed.count(), max_delay_us);
    if (cluster.ports().is_waiting_for_client())
      continue;
    const auto step_us = std::min(delay_us, max_step_us);
    cluster.nodes().run_for(step_us);
    delay_us -= step_us;
  }
}

} // namespace touchline::sandbox
