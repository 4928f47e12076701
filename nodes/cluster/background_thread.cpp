#include "nodes/cluster/background_thread.hpp"

#include <utility>

namespace touchline::nodes {

background_thread::~background_thread() {
  stop();
}

void background_thread::stop() {
  {
    const std::lock_guard lock{mutex_};
    is_stopping_ = true;
  }
  changed_.notify_one();
  if (thread_.joinable())
    thread_.join();
}

void background_thread::run(std::function<void()> job) {
  const std::lock_guard lock{mutex_};
  if (is_stopping_)
    return;
  jobs_.push_back(std::move(job));
  if (!thread_.joinable())
    thread_ = std::thread{[this] { work(); }};
  changed_.notify_one();
}

void background_thread::work() {
  for (;;) {
    std::unique_lock lock{mutex_};
    changed_.wait(lock, [this] { return is_stopping_ || !jobs_.empty(); });
    if (is_stopping_)
      return;
    const auto job = std::move(jobs_.front());
    jobs_.pop_front();
    lock.unlock();
    job();
  }
}

} // namespace touchline::nodes
