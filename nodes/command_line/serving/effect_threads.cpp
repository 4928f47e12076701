#include "nodes/command_line/serving/effect_threads.hpp"

#include <condition_variable>
#include <csignal>
#include <deque>
#include <list>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include <pthread.h>

namespace touchline::nodes {

namespace {

/// A write to a closed socket must fail instead of ending the process, also in a program that
/// embeds the node and has not ignored the signal.
void prepare_effect_thread() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGPIPE);
  ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  ::pthread_setname_np(::pthread_self(), "effect");
}

} // namespace

struct effect_threads::pool {
  struct worker {
    std::thread thread;
    std::stop_source stop{std::nostopstate};
    /// Set while the effect's function runs.
    std::function<void(actors::attempt_result)> done;
  };

  void work(worker& self) {
    prepare_effect_thread();
    std::unique_lock lock{mutex};
    for (;;) {
      has_work.wait(lock, [this] { return is_stopping || !queue.empty(); });
      if (is_stopping)
        return;
      run_next(self, lock);
    }
  }

  void run_next(worker& self, std::unique_lock<std::mutex>& lock) {
    auto job = std::move(queue.front());
    queue.pop_front();
    self.stop = job.stop;
    self.done = std::exchange(job.done, nullptr);
    ++running;
    lock.unlock();
    auto result
      = job.stop.stop_requested()
          ? actors::attempt_result{try_again("The attempt was stopped before it began.")}
          : actors::run_attempt(job.effect->run, *job.body, job.attempt, job.client.get());
    lock.lock();
    // The thread counts as free before it reports, or the next job would start another one.
    if (--running == 0)
      is_idle.notify_all();
    self.stop = std::stop_source{std::nostopstate};
    const auto done = std::exchange(self.done, nullptr);
    lock.unlock();
    if (done)
      done(std::move(result));
    lock.lock();
  }

  std::mutex mutex;
  std::condition_variable has_work;
  std::condition_variable is_idle;
  std::deque<actors::effect_job> queue;
  std::list<worker> workers;
  size_t running = 0;
  bool is_stopping = false;
};

effect_threads::effect_threads() : pool_{std::make_shared<pool>()} {}

effect_threads::~effect_threads() {
  request_stop();
  {
    const std::lock_guard guard{pool_->mutex};
    for (auto& worker : pool_->workers)
      if (std::exchange(worker.done, nullptr))
        worker.thread.detach();
  }
  for (auto& worker : pool_->workers)
    if (worker.thread.joinable())
      worker.thread.join();
}

void effect_threads::start(actors::effect_job job) {
  std::unique_lock lock{pool_->mutex};
  if (pool_->running + pool_->queue.size() >= pool_->workers.size()) {
    auto& worker = pool_->workers.emplace_back();
    try {
      worker.thread = std::thread{[shared = pool_, &worker] { shared->work(worker); }};
    } catch (const std::system_error& failure) {
      pool_->workers.pop_back();
      lock.unlock();
      return job.done(try_again("Cannot start a thread: " + failure.code().message()
                                + ". Raise the process's limit on threads."));
    }
  }
  pool_->queue.push_back(std::move(job));
  lock.unlock();
  pool_->has_work.notify_one();
}

void effect_threads::request_stop() {
  std::vector<std::stop_source> attempts;
  {
    const std::lock_guard guard{pool_->mutex};
    pool_->is_stopping = true;
    pool_->queue.clear();
    for (const auto& worker : pool_->workers)
      attempts.push_back(worker.stop);
  }
  pool_->has_work.notify_all();
  // This runs the application's stop callbacks, so the lock must be free.
  for (auto& attempt : attempts)
    attempt.request_stop();
}

size_t effect_threads::wait(std::optional<std::chrono::steady_clock::time_point> deadline) {
  std::unique_lock lock{pool_->mutex};
  const auto has_ended = [this] { return pool_->running == 0; };
  if (deadline)
    pool_->is_idle.wait_until(lock, *deadline, has_ended);
  else
    pool_->is_idle.wait(lock, has_ended);
  return pool_->running;
}

} // namespace touchline::nodes
