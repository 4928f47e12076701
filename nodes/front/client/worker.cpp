#include "nodes/front/client/worker.hpp"

namespace touchline::front {

worker::worker(std::size_t max_waiting) : max_waiting_{max_waiting}, thread_{[this] { run(); }} {}

worker::~worker() {
  close();
}

void worker::close() {
  {
    std::lock_guard guard{mutex_};
    ending_ = true;
  }
  came_.notify_one();
  if (thread_.joinable())
    thread_.join();
}

bool worker::post(std::function<void()> job) {
  {
    std::lock_guard guard{mutex_};
    if (ending_ || jobs_.size() >= max_waiting_) {
      ++refused_;
      return false;
    }
    jobs_.push_back(std::move(job));
  }
  came_.notify_one();
  return true;
}

std::size_t worker::waiting() const {
  const std::lock_guard guard{mutex_};
  return jobs_.size();
}

std::size_t worker::refused() const {
  const std::lock_guard guard{mutex_};
  return refused_;
}

void worker::run() {
  std::unique_lock guard{mutex_};
  for (;;) {
    came_.wait(guard, [this] { return ending_ || !jobs_.empty(); });
    if (jobs_.empty())
      return;
    auto job = std::move(jobs_.front());
    jobs_.pop_front();
    guard.unlock();
    job();
    job = nullptr;
    guard.lock();
  }
}

} // namespace touchline::front
