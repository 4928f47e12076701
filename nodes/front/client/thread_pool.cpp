#include "nodes/front/client/thread_pool.hpp"

#include <algorithm>
#include <system_error>

namespace touchline::front {

job_queue::job_queue(thread_pool& pool, std::string name, std::size_t max_waiting,
                     std::size_t max_running)
  : pool_{pool},
    name_{std::move(name)},
    max_waiting_{max_waiting},
    max_running_{max_running} {}

bool job_queue::post(std::function<void()> job, const actors::share_key& share) {
  std::unique_lock guard{pool_.mutex_};
  const bool has_borrowed = !is_closed_ && borrowed_threads_ < max_running_
                            && running_ + jobs_.size() >= borrowed_threads_
                            && pool_.lend_thread(*this);
  // A job that a borrowed thread is about to take does not count as waiting.
  const bool is_accepted = !is_closed_ && borrowed_threads_ > 0
                           && jobs_.has_room(share, max_waiting_ + borrowed_threads_ - running_);
  if (is_accepted)
    jobs_.push(share, std::move(job));
  else
    ++refused_;
  guard.unlock();
  if (has_borrowed)
    pool_.thread_wanted_.notify_one();
  return is_accepted;
}

void job_queue::close() {
  std::unique_lock guard{pool_.mutex_};
  is_closed_ = true;
  pool_.thread_returned_.wait(guard, [this] { return borrowed_threads_ == 0; });
}

std::size_t job_queue::refused() const {
  const std::lock_guard guard{pool_.mutex_};
  return refused_;
}

void job_queue::run_jobs(std::unique_lock<std::mutex>& guard) {
  while (!jobs_.empty()) {
    auto job = jobs_.pop();
    ++running_;
    guard.unlock();
    job();
    // The destructors of its captures may post jobs.
    job = nullptr;
    guard.lock();
    --running_;
  }
}

job_queue& thread_pool::add_queue(std::string name, std::size_t max_waiting,
                                  std::size_t max_running) {
  const std::lock_guard guard{mutex_};
  auto& added = queues_.emplace_back(*this, std::move(name), max_waiting, max_running);
  added.is_closed_ = is_closed_;
  return added;
}

job_queue* thread_pool::find_queue(std::string_view name) {
  const std::lock_guard guard{mutex_};
  const auto at = std::ranges::find(queues_, name, &job_queue::name_);
  return at == queues_.end() ? nullptr : &*at;
}

void thread_pool::start_first_thread() {
  const std::lock_guard guard{mutex_};
  if (threads_.empty())
    threads_.emplace_back([this] { run(); });
}

void thread_pool::close() {
  std::unique_lock guard{mutex_};
  const job_queue* newer = nullptr;
  for (auto queue = queues_.rbegin(); queue != queues_.rend(); ++queue) {
    thread_returned_.wait(guard, [newer] { return !newer || newer->borrowed_threads_ == 0; });
    queue->is_closed_ = true;
    newer = &*queue;
  }
  is_closed_ = true;
  guard.unlock();
  thread_wanted_.notify_all();
  // The threads finish the oldest queue's jobs before they end.
  for (auto& thread : threads_)
    if (thread.joinable())
      thread.join();
}

pool_status thread_pool::status() const {
  const std::lock_guard guard{mutex_};
  pool_status out{name_, threads_.size()};
  for (const auto& x : queues_) {
    out.max_threads += x.max_running_;
    out.queues.push_back({x.name_, x.jobs_.size(), x.running_, x.refused_});
  }
  return out;
}

bool thread_pool::lend_thread(job_queue& to) {
  try {
    if (lent_threads_ == threads_.size())
      threads_.emplace_back([this] { run(); });
  } catch (const std::system_error&) {
    return false;
  }
  borrowers_.push_back(&to);
  ++to.borrowed_threads_;
  ++lent_threads_;
  return true;
}

void thread_pool::run() {
  std::unique_lock guard{mutex_};
  for (;;) {
    thread_wanted_.wait(guard, [this] { return is_closed_ || !borrowers_.empty(); });
    if (borrowers_.empty())
      return;
    auto& queue = *borrowers_.front();
    borrowers_.pop_front();
    queue.run_jobs(guard);
    --queue.borrowed_threads_;
    --lent_threads_;
    if (queue.is_closed_)
      thread_returned_.notify_all();
  }
}

} // namespace touchline::front
