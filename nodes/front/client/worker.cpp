#include "nodes/front/client/worker.hpp"

#include <system_error>

namespace touchline::front {

worker::worker(std::size_t max_waiting) : worker{max_waiting, 1} {
  threads_.emplace_back([this] { run(); });
}

worker::worker(std::size_t max_waiting, std::size_t max_threads)
  : max_waiting_{max_waiting},
    max_threads_{max_threads} {}

worker::~worker() {
  close();
}

void worker::close() {
  {
    std::lock_guard guard{mutex_};
    ending_ = true;
  }
  came_.notify_all();
  for (auto& thread : threads_)
    if (thread.joinable())
      thread.join();
}

bool worker::start_thread() {
  if (threads_.size() == max_threads_)
    return false;
  try {
    threads_.emplace_back([this] { run(); });
  } catch (const std::system_error&) {
    return false;
  }
  return true;
}

bool worker::post(std::function<void()> job, const actors::share_key& share) {
  {
    std::lock_guard guard{mutex_};
    if (!ending_ && running_ + jobs_.size() >= threads_.size())
      start_thread();
    // A job that an idle thread is about to take does not count as waiting.
    if (ending_ || threads_.empty()
        || !jobs_.has_room(share, max_waiting_ + threads_.size() - running_)) {
      ++refused_;
      return false;
    }
    jobs_.push(share, std::move(job));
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

std::size_t worker::running() const {
  const std::lock_guard guard{mutex_};
  return running_;
}

void worker::run() {
  std::unique_lock guard{mutex_};
  for (;;) {
    came_.wait(guard, [this] { return ending_ || !jobs_.empty(); });
    if (jobs_.empty())
      return;
    auto job = jobs_.pop();
    ++running_;
    guard.unlock();
    job();
    job = nullptr;
    guard.lock();
    --running_;
  }
}

} // namespace touchline::front
