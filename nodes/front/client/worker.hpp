// Threads with a bounded queue, for jobs that take long or block.
#pragma once

#include "actors/runtime/fairness/fair_queue.hpp"

#include <condition_variable>
#include <cstddef>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace touchline::front {

/// Jobs of one share that wait for a worker; one more is refused.
inline constexpr std::size_t max_waiting_jobs = 32;

/// The same for short jobs that many callers ask for at once.
inline constexpr std::size_t max_waiting_short_jobs = 1'024;

/// Takes shares in turn, and starts the jobs of each in the order in which they were posted.
class worker {
public:
  /// Has one thread, which starts at once.
  explicit worker(std::size_t max_waiting = max_waiting_jobs);
  /// Starts a thread whenever a job finds all others busy, up to `max_threads`.
  worker(std::size_t max_waiting, std::size_t max_threads);
  worker(const worker&) = delete;
  worker& operator=(const worker&) = delete;

  /// Closes it.
  ~worker();

  /// Runs what waits, and takes nothing more.
  void close();

  /// False when too many wait: the job is not run. A job must not throw.
  bool post(std::function<void()> job, const actors::share_key& share = {});

  /// The jobs that are queued, and those that were refused so far.
  std::size_t waiting() const;
  std::size_t refused() const;

  /// The jobs that are running.
  std::size_t running() const;

private:
  bool start_thread();
  void run();

  const std::size_t max_waiting_;
  const std::size_t max_threads_;
  std::size_t refused_ = 0;
  std::size_t running_ = 0;
  mutable std::mutex mutex_;
  std::condition_variable came_;
  actors::fair_queue<std::function<void()>> jobs_;
  bool ending_ = false;
  std::vector<std::thread> threads_;
};

/// Is told of a worker and its name.
using worker_visitor = std::function<void(const char* name, const worker&)>;

} // namespace touchline::front
