// Threads for jobs that take long or block, and the bounded queues that feed them. See
// docs/adr/0132-thread-pools.md.
#pragma once

#include "actors/runtime/fairness/fair_queue.hpp"

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <functional>
#include <list>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

namespace touchline::front {

/// Jobs of one share that may wait in a queue. One more is refused.
inline constexpr std::size_t max_waiting_jobs = 32;

/// The same for short jobs that many callers ask for at once.
inline constexpr std::size_t max_waiting_short_jobs = 1'024;

/// A queue's figures at one moment.
struct queue_status {
  std::string name;
  std::size_t waiting = 0;
  std::size_t running = 0;
  /// Since the start.
  std::size_t refused = 0;
};

/// A pool's figures at one moment.
struct pool_status {
  std::string name;
  /// The threads that have been started.
  std::size_t threads = 0;
  std::size_t max_threads = 0;
  std::vector<queue_status> queues = {};
};

class thread_pool;

/// Limits one kind of job, and borrows threads from its pool while it has work. It takes shares in
/// turn, and starts the jobs of each in the order in which they were posted. Thread safe.
class job_queue {
public:
  /// Use `thread_pool::add_queue`.
  job_queue(thread_pool& pool, std::string name, std::size_t max_waiting, std::size_t max_running);
  job_queue(const job_queue&) = delete;
  job_queue& operator=(const job_queue&) = delete;

  /// False if the queue is full or closed, or can get no thread: the job is not run. A job must not
  /// throw, wait for another job of its queue, or change its thread's priority in a shared pool.
  bool post(std::function<void()> job, const actors::share_key& share = {});

  /// Refuses further jobs, and returns when the others have run.
  void close();

  /// The jobs that have been refused since the start.
  std::size_t refused() const;

private:
  friend class thread_pool;

  /// Runs jobs on a borrowed thread until none is left.
  void run_jobs(std::unique_lock<std::mutex>& guard);

  thread_pool& pool_;
  const std::string name_;
  const std::size_t max_waiting_;
  const std::size_t max_running_;
  /// The pool's mutex guards the members below.
  actors::fair_queue<std::function<void()>> jobs_;
  std::size_t borrowed_threads_ = 0;
  std::size_t running_ = 0;
  std::size_t refused_ = 0;
  bool is_closed_ = false;
};

/// Starts a thread when a queue needs one and none is idle. Its limit is the sum of its queues'
/// `max_running`, so no queue waits for a thread that another holds, and a job may wait for a job
/// of another queue. Thread safe.
class thread_pool {
public:
  explicit thread_pool(std::string name) : name_{std::move(name)} {}
  thread_pool(const thread_pool&) = delete;
  thread_pool& operator=(const thread_pool&) = delete;
  ~thread_pool() { close(); }

  /// The queue lives as long as the pool. With a `max_running` of 1, each job ends before the next
  /// one starts, so its jobs can share data without a mutex.
  job_queue& add_queue(std::string name, std::size_t max_waiting = max_waiting_jobs,
                       std::size_t max_running = 1);

  /// Null if it has none with this name.
  job_queue* find_queue(std::string_view name);

  /// Starts the first thread now, for a pool with one queue whose jobs must never be refused for
  /// lack of a thread. Throws std::system_error if that fails.
  void start_first_thread();

  /// Closes the queues one at a time, the newest first, and ends the threads. So add a queue after
  /// those that its jobs use.
  void close();

  pool_status status() const;

private:
  friend class job_queue;

  /// False if no thread is idle and none can be started. The caller holds the mutex.
  bool lend_thread(job_queue& to);
  void run();

  const std::string name_;
  mutable std::mutex mutex_;
  std::condition_variable thread_wanted_;
  std::condition_variable thread_returned_;
  std::list<job_queue> queues_;
  /// A queue for each thread that has been lent but has not woken yet.
  std::deque<job_queue*> borrowers_;
  std::size_t lent_threads_ = 0;
  bool is_closed_ = false;
  std::vector<std::thread> threads_;
};

} // namespace touchline::front
