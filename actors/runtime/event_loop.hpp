// The scheduler of a process. One thread reads the sockets, fires the timers and runs the actors
// that these make ready, so a command crosses no threads. Further workers join in only when a turn
// takes long, and a worker that a slow handler holds up is replaced. See
// docs/adr/0063-one-loop-and-one-log.md.
#pragma once

#include "actors/runtime/end_of_turn.hpp"
#include "actors/runtime/time/timer_queue.hpp"

#include <caf/actor_system.hpp>
#include <caf/scheduler/abstract_coordinator.hpp>

#include <array>
#include <condition_variable>
#include <deque>
#include <list>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

namespace touchline::actors {

struct handler_thread;

/// Workers that may be held up by slow handlers. While there are so many, other entities wait, and
/// the rest of the node goes on.
inline constexpr std::size_t max_replaced_workers = 64;

/// The sockets of an event loop. One thread at a time calls `send` and `wait`.
class io_source {
public:
  io_source() = default;
  io_source(const io_source&) = delete;
  io_source& operator=(const io_source&) = delete;
  virtual ~io_source() = default;

  /// Writes what actors have for other processes.
  virtual void send() = 0;

  /// Reads what has arrived. Blocks until something does, until `interrupt`, or until `until`;
  /// not at all for `time_point::min()`.
  virtual void wait(timer_queue::time_point until) = 0;

  /// Thread safe.
  virtual void interrupt() = 0;
};

/// Load it with `caf::actor_system_config::load`. Thread safe.
class event_loop final : public caf::scheduler::abstract_coordinator, public caf::actor_clock {
public:
  explicit event_loop(caf::actor_system& system) : abstract_coordinator{system} {}

  static void add_module_options(caf::actor_system_config& /*config*/) {}
  static caf::actor_system::module* make(caf::actor_system& system, caf::detail::type_list<>) {
    return new event_loop{system};
  }

  void start() override;
  void stop() override;
  void enqueue(caf::resumable* job) override;

  caf::actor_clock& clock() noexcept override { return *this; }
  caf::disposable schedule_periodically(time_point first_run, caf::action action,
                                        duration_type period) override;

  /// Sets the sockets, or removes them with null. Returns when nobody uses the previous ones.
  void set_io(io_source* io);

  /// Has `io_source::send` called soon.
  void request_send();

  /// See at_end_of_turn.
  void defer(turn_stage stage, std::function<void()> step);

private:
  class worker;
  using guard = std::unique_lock<std::mutex>;

  /// A thread that runs actors.
  struct worker_thread {
    std::thread thread;
    std::shared_ptr<const handler_thread> handlers;
    /// `time_point::max()` between jobs.
    time_point job_began = time_point::max();
    /// Another thread has taken its place. It ends with its job.
    bool is_replaced = false;
    bool has_ended = false;
  };

  /// The calling thread, if it is a worker of any loop.
  static worker_thread*& current_worker();

  void add_worker();
  void work(worker_thread& own);
  bool has_jobs() const;
  caf::resumable* take_job();
  void run_job(caf::resumable* job, worker& self, guard& lock);
  void retire(worker_thread& own);
  bool replace_slow_workers();
  bool run_deferred(guard& lock);
  void fire_timers(guard& lock);
  void poll(guard& lock, time_point until, bool takes_jobs);
  void watch();
  bool has_deferred() const;
  void wake_worker();
  void wake_poller();

  std::mutex mutex_;
  std::deque<caf::resumable*> ready_;
  /// While any worker is replaced, entities wait here until no other actor is ready.
  std::deque<caf::resumable*> postponed_;
  std::array<std::vector<std::function<void()>>, 2> deferred_;
  timer_queue timers_;

  /// Workers that are in a turn, and when the latest turn began.
  std::size_t busy_ = 0;
  time_point turn_began_;
  std::size_t jobs_run_ = 0;

  /// Workers that have nothing to do while another thread polls.
  std::size_t sleeping_ = 0;
  std::condition_variable work_arrived_;

  /// One thread at a time polls: it waits for the sockets and the next timer.
  io_source* io_ = nullptr;
  bool is_polled_ = false;
  bool wants_send_ = false;
  /// `time_point::min()` unless the poller blocks and has not been interrupted.
  time_point blocked_until_ = time_point::min();
  time_point last_poll_;
  /// Stands in for the sockets in a process without any.
  std::condition_variable interrupted_;
  bool is_changing_io_ = false;
  std::condition_variable poll_ended_;

  bool is_stopping_ = false;
  std::condition_variable stop_requested_;
  std::list<worker_thread> workers_;
  std::size_t replaced_ = 0;
  std::thread watcher_;
};

} // namespace touchline::actors
