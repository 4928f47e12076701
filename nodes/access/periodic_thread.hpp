// The thread of a background task.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>
#include <utility>

namespace touchline::nodes {

/// Calls a function again and again, with a pause before each call, until it is destroyed. Declare
/// it after the members that the function uses.
class periodic_thread {
public:
  periodic_thread(std::chrono::milliseconds pause, std::function<void()> work)
    : thread_{[this, pause, work = std::move(work)] {
        while (wait(pause))
          work();
      }} {}
  periodic_thread(const periodic_thread&) = delete;
  periodic_thread& operator=(const periodic_thread&) = delete;

  /// Waits for the call that is in progress.
  ~periodic_thread() {
    {
      const std::lock_guard guard{mutex_};
      is_ending_ = true;
    }
    ending_came_.notify_all();
    thread_.join();
  }

  /// Whether long work should stop early. Thread safe.
  bool is_ending() {
    const std::lock_guard guard{mutex_};
    return is_ending_;
  }

private:
  bool wait(std::chrono::milliseconds pause) {
    std::unique_lock guard{mutex_};
    return !ending_came_.wait_for(guard, pause, [this] { return is_ending_; });
  }

  std::mutex mutex_;
  std::condition_variable ending_came_;
  bool is_ending_ = false;
  std::thread thread_;
};

} // namespace touchline::nodes
