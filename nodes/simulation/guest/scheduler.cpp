#include "nodes/simulation/guest/scheduler.hpp"

#include "nodes/simulation/dice.hpp"
#include "nodes/simulation/guest/real_calls.hpp"

#include <linux/futex.h>

#include <algorithm>
#include <atomic>
#include <utility>

namespace touchline::guest {

namespace {

/// Each is a real thread, so that thread-local variables and debuggers work.
struct scheduled_thread {
  scheduled_thread* next = nullptr;
  int number = 1;
  /// Set by the thread that hands over to it.
  std::atomic<int> has_turn = 0;
  bool is_waiting = false;
  bool was_woken = false;
  const void* key = nullptr;
  int64_t deadline_ns = never;
  uint64_t wait_number = 0;
  pthread_t handle = {};
  void* (*function)(void*) = nullptr;
  void* argument = nullptr;
};

/// Programs expect a machine to have been up for a while.
constexpr int64_t uptime_ns = 1'000 * ns_per_second;

constinit scheduled_thread main_thread;
constinit scheduled_thread* threads = &main_thread;
constinit scheduled_thread* running = &main_thread;
constinit simulated::dice schedule_dice{0};
constinit int64_t current_ns = 0;
constinit int64_t time_of_day_ns = 0;
constinit uint64_t waits = 0;
constinit int last_thread_number = 1;
constinit idle_function idle_handler = nullptr;
constinit pthread_key_t exit_key = 0;
/// The kernel's id of a thread that has handed over for good, but may still be cleaning up.
constinit long exiting_thread = 0;

scheduled_thread& choose_thread() {
  for (;;) {
    uint64_t ready = 0;
    auto earliest_ns = never;
    for (auto* x = threads; x; x = x->next) {
      x->is_waiting = x->is_waiting && x->deadline_ns > current_ns;
      if (x->is_waiting)
        earliest_ns = std::min(earliest_ns, x->deadline_ns);
      else
        ++ready;
    }
    if (ready > 0) {
      auto skipped = ready > 1 ? schedule_dice.below(ready) : 0;
      for (auto* x = threads; x; x = x->next)
        if (!x->is_waiting && skipped-- == 0)
          return *x;
    }
    if (!idle_handler)
      unsupported("waiting in the constructor of a shared library");
    idle_handler(earliest_ns);
  }
}

void hand_over(scheduled_thread& to) {
  running = &to;
  to.has_turn = 1;
  system_call(SYS_futex, &to.has_turn, FUTEX_WAKE_PRIVATE, 1);
}

void await_turn(scheduled_thread& self) {
  while (self.has_turn.exchange(0) == 0)
    system_call(SYS_futex, &self.has_turn, FUTEX_WAIT_PRIVATE, 0);
  if (const auto id = std::exchange(exiting_thread, 0))
    while (system_call(SYS_tgkill, system_call(SYS_getpid), id, 0) == 0)
      system_call(SYS_sched_yield);
}

/// Runs after the destructors of the thread's variables, which may still wait.
void end_thread(void* ended) {
  auto* self = static_cast<scheduled_thread*>(ended);
  auto** link = &threads;
  while (*link != self)
    link = &(*link)->next;
  *link = self->next;
  wake(self);
  delete self;
  auto& next = choose_thread();
  exiting_thread = system_call(SYS_gettid);
  hand_over(next);
}

void* run_thread(void* started) {
  auto& self = *static_cast<scheduled_thread*>(started);
  await_turn(self);
  ::pthread_setspecific(exit_key, &self);
  return self.function(self.argument);
}

/// Saturates, because programs use the largest time for "never".
int64_t to_deadline(const timespec* time, int64_t base_ns) {
  constexpr int64_t max_seconds = 7'000'000'000;
  if (!time || time->tv_sec > max_seconds)
    return never;
  return base_ns + (std::max<int64_t>(time->tv_sec, 0) * ns_per_second) + time->tv_nsec;
}

} // namespace

int64_t now_ns() {
  return current_ns;
}

void advance_to(int64_t time_ns) {
  current_ns = std::max(current_ns, time_ns);
}

void set_time_of_day(int64_t offset_ns) {
  time_of_day_ns = offset_ns;
}

int64_t clock_offset_ns(clockid_t clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ? time_of_day_ns : uptime_ns;
}

int64_t deadline_in(const timespec* duration) {
  return to_deadline(duration, current_ns);
}

int64_t deadline_at(clockid_t clock, const timespec* time) {
  return to_deadline(time, -clock_offset_ns(clock));
}

bool wait_for(const void* key, int64_t deadline_ns) {
  const auto error = errno;
  auto& self = *running;
  if (exiting_thread != 0)
    unsupported("waiting in the destructor of a thread's key");
  self.is_waiting = true;
  self.was_woken = false;
  self.key = key;
  // Otherwise a loop that waits for no time would keep the time from passing.
  self.deadline_ns = std::max(deadline_ns, current_ns + ns_per_us);
  self.wait_number = ++waits;
  if (auto& next = choose_thread(); &next != &self) {
    hand_over(next);
    await_turn(self);
  }
  errno = error;
  return self.was_woken;
}

void sleep_until(int64_t deadline_ns) {
  wait_for(nullptr, deadline_ns);
}

int wake(const void* key, int count) {
  int woken = 0;
  for (; woken < count; ++woken) {
    scheduled_thread* first = nullptr;
    for (auto* x = threads; x; x = x->next)
      if (x->key == key && x->is_waiting && (!first || x->wait_number < first->wait_number))
        first = x;
    if (!first)
      break;
    first->is_waiting = false;
    first->was_woken = true;
  }
  return woken;
}

int own_thread() {
  return running->number;
}

int start_thread(pthread_t* handle, const pthread_attr_t* attributes, void* (*function)(void*),
                 void* argument) {
  if (last_thread_number == 1)
    ::pthread_key_create(&exit_key, end_thread);
  auto* added = new scheduled_thread{
    .next = threads, .number = ++last_thread_number, .function = function, .argument = argument};
  if (const auto error = TOUCHLINE_REAL(pthread_create)(handle, attributes, run_thread, added)) {
    delete added;
    return error;
  }
  added->handle = *handle;
  threads = added;
  return 0;
}

int join_thread(pthread_t handle, void** result) {
  for (auto* x = threads; x; x = x->next)
    if (x->handle == handle && x != running) {
      wait_for(x);
      break;
    }
  return TOUCHLINE_REAL(pthread_join)(handle, result);
}

void start_scheduler(uint64_t seed, idle_function on_idle) {
  schedule_dice = simulated::dice{seed};
  idle_handler = on_idle;
}

} // namespace touchline::guest
