#include "actors/runtime/event_loop.hpp"

#include "actors/runtime/supervision/handler_thread.hpp"

#include <caf/execution_unit.hpp>
#include <caf/resumable.hpp>

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

using namespace std::chrono_literals;

/// After so long a turn ends even if actors are ready, so that sockets and timers are served.
constexpr auto time_slice = 2ms;

/// Waking another worker pays off only when a turn has already taken this long.
constexpr auto help_after = 250us;

/// How often the watcher looks for handlers that hold up the loop: usually, and while a loop with
/// spare workers is busy.
constexpr auto watch_interval = 100ms;
constexpr auto busy_watch_interval = 5ms;
constexpr std::size_t jobs_of_a_busy_loop = 100;

/// A worker is replaced once an entity has kept it for this long. While others are replaced the
/// time is shorter, because each further slow handler delays the loop by it.
constexpr auto replace_after = 20ms;
constexpr auto replace_more_after = 4ms;

/// The loop that this thread works for.
thread_local event_loop* current_loop = nullptr;
thread_local bool is_poller = false;

} // namespace

void at_end_of_turn(turn_stage stage, std::function<void()> step) {
  if (current_loop)
    current_loop->defer(stage, std::move(step));
  else
    step();
}

class event_loop::worker final : public caf::execution_unit {
public:
  explicit worker(event_loop& loop) : execution_unit{&loop.system()}, loop_{loop} {}

  void exec_later(caf::resumable* job) override { loop_.enqueue(job); }

private:
  event_loop& loop_;
};

// -- any thread -----------------------------------------------------------------------------------

void event_loop::start() {
  last_poll_ = now();
  {
    const guard lock{mutex_};
    for (std::size_t i = 0; i < num_workers(); ++i)
      add_worker();
  }
  watcher_ = system().launch_thread("caf.watch", [this] { watch(); });
  abstract_coordinator::start();
}

void event_loop::stop() {
  stop_actors();
  guard lock{mutex_};
  is_stopping_ = true;
  wake_poller();
  work_arrived_.notify_all();
  stop_requested_.notify_all();
  lock.unlock();
  watcher_.join();
  for (auto& x : workers_)
    x.thread.join();
  // Releasing an actor can make other actors ready.
  for (lock.lock(); !ready_.empty() || has_deferred() || timers_.size() > 0; lock.lock()) {
    const auto jobs = std::exchange(ready_, {});
    const auto steps = std::exchange(deferred_, {});
    const auto timers = std::exchange(timers_, {});
    lock.unlock();
    std::ranges::for_each(jobs, cleanup_and_release);
  }
}

void event_loop::enqueue(caf::resumable* job) {
  const guard lock{mutex_};
  ready_.push_back(job);
  if (current_loop == this && !(current_worker() && current_worker()->is_replaced))
    return;
  if (busy_ == 0 || (busy_ < num_workers() && now() - turn_began_ > help_after))
    wake_worker();
}

caf::disposable event_loop::schedule_periodically(time_point first_run, caf::action action,
                                                  duration_type period) {
  auto handle = action.as_disposable();
  const guard lock{mutex_};
  if (timers_.add(now(), first_run, std::move(action), period) < blocked_until_)
    wake_poller();
  return handle;
}

void event_loop::set_io(io_source* io) {
  guard lock{mutex_};
  is_changing_io_ = true;
  wake_poller();
  poll_ended_.wait(lock, [this] { return !is_polled_; });
  is_changing_io_ = false;
  io_ = io;
  work_arrived_.notify_one();
}

void event_loop::request_send() {
  const guard lock{mutex_};
  wants_send_ = true;
  wake_poller();
}

void event_loop::defer(turn_stage stage, std::function<void()> step) {
  const guard lock{mutex_};
  deferred_.at(static_cast<std::size_t>(stage)).push_back(std::move(step));
}

bool event_loop::has_deferred() const {
  return std::ranges::any_of(deferred_, [](const auto& steps) { return !steps.empty(); });
}

/// An idle loop is woken through its poller, which then leaves the other workers asleep.
void event_loop::wake_worker() {
  if (sleeping_ > 0 && (busy_ > 0 || !is_polled_))
    work_arrived_.notify_one();
  else
    wake_poller();
}

void event_loop::wake_poller() {
  if (std::exchange(blocked_until_, time_point::min()) == time_point::min()
      || (is_poller && current_loop == this))
    return;
  if (io_)
    io_->interrupt();
  else
    interrupted_.notify_one();
}

// -- the loop's threads ---------------------------------------------------------------------------

event_loop::worker_thread*& event_loop::current_worker() {
  thread_local worker_thread* own = nullptr;
  return own;
}

void event_loop::add_worker() {
  auto& added = workers_.emplace_back();
  added.thread = system().launch_thread("caf.worker", [this, own = &added] { work(*own); });
}

void event_loop::work(worker_thread& own) {
  current_loop = this;
  current_worker() = &own;
  worker self{*this};
  guard lock{mutex_};
  own.handlers = this_handler_thread();
  for (bool is_last_turn = false; !is_last_turn;) {
    is_last_turn = is_stopping_;
    ++busy_;
    const auto began = turn_began_ = now();
    for (auto time = began; time - began < time_slice; time = now()) {
      if (ready_.size() > 1 && busy_ < num_workers() && time - began > help_after)
        wake_worker();
      if (auto* job = take_job()) {
        own.job_began = time;
        run_job(job, self, lock);
        own.job_began = time_point::max();
        if (own.is_replaced)
          return retire(own);
      } else if (!run_deferred(lock)) {
        break;
      }
    }
    while (run_deferred(lock))
      continue;
    --busy_;
    if (!is_polled_ && !is_changing_io_) {
      poll(lock, time_point::max(), true);
    } else if (!has_jobs() && !is_stopping_) {
      ++sleeping_;
      work_arrived_.wait(lock);
      --sleeping_;
    }
  }
}

bool event_loop::has_jobs() const {
  return !ready_.empty() || (!postponed_.empty() && replaced_ < max_replaced_workers);
}

/// Null if there is none, or if deferred steps should come before the next entity.
caf::resumable* event_loop::take_job() {
  while (!ready_.empty()) {
    auto* job = ready_.front();
    ready_.pop_front();
    if (replaced_ == 0 || !dynamic_cast<const runs_handlers*>(job))
      return job;
    postponed_.push_back(job);
  }
  if (!has_jobs() || has_deferred())
    return nullptr;
  auto* job = postponed_.front();
  postponed_.pop_front();
  return job;
}

void event_loop::run_job(caf::resumable* job, worker& self, guard& lock) {
  ++jobs_run_;
  lock.unlock();
  const auto has_more = job->resume(&self, max_throughput()) == caf::resumable::resume_later;
  if (!has_more)
    intrusive_ptr_release(job);
  lock.lock();
  if (has_more)
    ready_.push_back(job);
}

void event_loop::retire(worker_thread& own) {
  own.has_ended = true;
  if (--replaced_ == 0) {
    ready_.insert(ready_.end(), postponed_.begin(), postponed_.end());
    postponed_.clear();
  }
  wake_worker();
}

/// True if it has replaced any.
bool event_loop::replace_slow_workers() {
  const auto before = replaced_;
  const auto began_before = now() - (replaced_ > 0 ? replace_more_after : replace_after);
  for (auto x = workers_.begin(); x != workers_.end();) {
    if (x->has_ended) {
      x->thread.join();
      x = workers_.erase(x);
      continue;
    }
    if (!x->is_replaced && x->job_began < began_before
        && x->handlers->state != handler_thread::stage::idle) {
      x->is_replaced = true;
      --busy_;
      ++replaced_;
      add_worker();
    }
    ++x;
  }
  return replaced_ > before;
}

/// Runs the first stage that has any steps.
bool event_loop::run_deferred(guard& lock) {
  const auto stage = std::ranges::find_if(deferred_, [](const auto& x) { return !x.empty(); });
  if (stage == deferred_.end())
    return false;
  auto steps = std::exchange(*stage, {});
  lock.unlock();
  for (const auto& step : steps)
    step();
  steps.clear();
  lock.lock();
  return true;
}

void event_loop::fire_timers(guard& lock) {
  auto due = timers_.take_due(now());
  if (due.empty())
    return;
  lock.unlock();
  for (auto& timer : due)
    if (timer.action.run() == caf::action::transition::success && timer.period.count() > 0)
      schedule_periodically(now() + timer.period, std::move(timer.action), timer.period);
  due.clear();
  lock.lock();
}

/// A thread that `takes_jobs` does not block while there are any.
void event_loop::poll(guard& lock, time_point until, bool takes_jobs) {
  is_polled_ = is_poller = true;
  if (std::exchange(wants_send_, false) && io_) {
    lock.unlock();
    io_->send();
    lock.lock();
  }
  const auto has_work = wants_send_ || is_stopping_ || is_changing_io_
                        || (takes_jobs && (has_jobs() || has_deferred()));
  until = blocked_until_ = has_work ? time_point::min() : std::min(until, timers_.next_wake());
  if (io_) {
    lock.unlock();
    io_->wait(until);
    lock.lock();
  } else if (until == time_point::max()) {
    interrupted_.wait(lock);
  } else if (!has_work) {
    interrupted_.wait_until(lock, until);
  }
  blocked_until_ = time_point::min();
  fire_timers(lock);
  last_poll_ = now();
  is_polled_ = is_poller = false;
  if (is_changing_io_)
    poll_ended_.notify_all();
}

/// A worker that is stuck in a handler is replaced. Any other actor may wait for a disk that hangs.
/// A spare worker then takes over. Without one, this thread keeps the connections alive, but runs
/// no actors.
void event_loop::watch() {
  current_loop = this;
  guard lock{mutex_};
  for (auto jobs_seen = jobs_run_; !is_stopping_;) {
    const auto is_busy = jobs_run_ - std::exchange(jobs_seen, jobs_run_) > jobs_of_a_busy_loop;
    const auto is_urgent
      = (is_busy && num_workers() > 1) || (replaced_ > 0 && (busy_ > 0 || has_jobs()));
    stop_requested_.wait_for(lock, is_urgent ? busy_watch_interval : watch_interval);
    if (is_stopping_ || replace_slow_workers())
      continue;
    // Work that a handler queues does not wake the poller, so wake it if that handler blocks.
    const auto is_held_up = busy_ > 0 && now() - turn_began_ >= 2 * time_slice;
    if (is_polled_ && is_held_up && (has_jobs() || has_deferred()))
      wake_worker();
    if (is_polled_ || now() - last_poll_ < 2 * time_slice)
      continue;
    const auto stuck_at = jobs_run_;
    while (busy_ == num_workers() && jobs_run_ == stuck_at && !is_polled_ && !is_changing_io_
           && !is_stopping_ && !replace_slow_workers())
      if (!run_deferred(lock))
        poll(lock, now() + busy_watch_interval, false);
    work_arrived_.notify_one();
  }
}

} // namespace touchline::actors
