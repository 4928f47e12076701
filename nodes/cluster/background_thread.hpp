// A thread for a node's housekeeping, so that it does not hold up the actors.
#pragma once

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

namespace touchline::nodes {

/// Runs jobs in order. Each partition has only a few waiting, which bounds the queue.
class background_thread {
public:
  background_thread() = default;
  background_thread(const background_thread&) = delete;
  background_thread& operator=(const background_thread&) = delete;

  ~background_thread();

  /// Waits for the job that is running. No other job runs afterwards, even if it is added later.
  void stop();

  /// Thread safe. The first job starts the thread.
  void run(std::function<void()> job);

private:
  void work();

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::function<void()>> jobs_;
  bool is_stopping_ = false;
  std::thread thread_;
};

} // namespace touchline::nodes
