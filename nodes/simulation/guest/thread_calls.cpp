// Threads, locks and sleeping, on the scheduler.
#include "nodes/simulation/guest/machine.hpp"
#include "nodes/simulation/guest/real_calls.hpp"
#include "nodes/simulation/guest/scheduler.hpp"

#include <linux/futex.h>
#include <semaphore.h>

#include <algorithm>
#include <array>
#include <cstdarg>

namespace touchline::guest {

namespace {

/// How long a thread that yields lets the others run.
constexpr int64_t yield_ns = 20 * ns_per_us;

/// The values of a mutex's `__lock`.
enum mutex_state : int { unlocked, locked, contended };

/// LMDB's are in a file. Only the real functions notice that their owner has been killed.
bool is_shared(const pthread_mutex_t* mutex) {
  constexpr int shared_bit = 128;
  return (mutex->__data.__kind & shared_bit) != 0;
}

int try_mutex(pthread_mutex_t* mutex) {
  if (is_shared(mutex))
    return TOUCHLINE_REAL(pthread_mutex_trylock)(mutex);
  auto& data = mutex->__data;
  constexpr int type_bits = 3;
  const auto is_recursive = (data.__kind & type_bits) == PTHREAD_MUTEX_RECURSIVE;
  if (data.__lock != unlocked && !(is_recursive && data.__owner == own_thread()))
    return EBUSY;
  data.__lock = std::max<int>(data.__lock, locked);
  data.__owner = own_thread();
  ++data.__count;
  return 0;
}

int lock_mutex(pthread_mutex_t* mutex, int64_t deadline_ns) {
  for (;;) {
    if (const auto result = try_mutex(mutex); result != EBUSY)
      return result;
    if (now_ns() >= deadline_ns)
      return ETIMEDOUT;
    if (is_shared(mutex)) {
      // Another process cannot wake this one.
      wait_for(mutex, now_ns() + ns_per_ms);
    } else {
      mutex->__data.__lock = contended;
      wait_for(mutex, deadline_ns);
    }
  }
}

int unlock_mutex(pthread_mutex_t* mutex) {
  if (is_shared(mutex)) {
    wake(mutex);
    return TOUCHLINE_REAL(pthread_mutex_unlock)(mutex);
  }
  auto& data = mutex->__data;
  if (--data.__count > 0)
    return 0;
  if (data.__lock == contended)
    wake(mutex);
  data.__lock = unlocked;
  data.__owner = 0;
  return 0;
}

/// Condition variables are only keys, so their memory is free to hold their clock.
clockid_t& clock_of(pthread_cond_t* condition) {
  static_assert(CLOCK_REALTIME == 0, "PTHREAD_COND_INITIALIZER is all zeros");
  return *reinterpret_cast<clockid_t*>(condition);
}

int wait_on(pthread_cond_t* condition, pthread_mutex_t* mutex, int64_t deadline_ns) {
  unlock_mutex(mutex);
  const auto was_woken = wait_for(condition, deadline_ns);
  lock_mutex(mutex, never);
  return was_woken ? 0 : ETIMEDOUT;
}

long simulate_futex(const int* word, int operation, int value, const timespec* timeout) {
  const auto command = operation & FUTEX_CMD_MASK;
  if (command == FUTEX_WAKE || command == FUTEX_WAKE_BITSET)
    return wake(word, value);
  if (command != FUTEX_WAIT && command != FUTEX_WAIT_BITSET)
    unsupported("this operation on a futex");
  if (*word != value)
    return fail(EAGAIN);
  const auto clock = (operation & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  const auto deadline = command == FUTEX_WAIT ? deadline_in(timeout) : deadline_at(clock, timeout);
  return wait_for(word, deadline) ? 0 : fail(ETIMEDOUT);
}

} // namespace

// -- threads --------------------------------------------------------------------------------------

TOUCHLINE_REPLACE(int, pthread_create, pthread_t* handle, const pthread_attr_t* attributes,
                  void* (*function)(void*), void* argument) {
  return start_thread(handle, attributes, function, argument);
}

TOUCHLINE_REPLACE(int, pthread_join, pthread_t handle, void** result) {
  return join_thread(handle, result);
}

TOUCHLINE_REPLACE(int, pthread_once, pthread_once_t* once, void (*function)()) {
  constexpr int in_progress = 1;
  while ((*once & in_progress) != 0)
    sleep_until(now_ns() + yield_ns);
  return TOUCHLINE_REAL(pthread_once)(once, function);
}

// -- locks ----------------------------------------------------------------------------------------

TOUCHLINE_REPLACE(int, pthread_mutex_lock, pthread_mutex_t* mutex) {
  return lock_mutex(mutex, never);
}

TOUCHLINE_REPLACE(int, pthread_mutex_trylock, pthread_mutex_t* mutex) {
  return try_mutex(mutex);
}

TOUCHLINE_REPLACE(int, pthread_mutex_clocklock, pthread_mutex_t* mutex, clockid_t clock,
                  const timespec* until) {
  return lock_mutex(mutex, deadline_at(clock, until));
}

TOUCHLINE_REPLACE(int, pthread_mutex_timedlock, pthread_mutex_t* mutex, const timespec* until) {
  return lock_mutex(mutex, deadline_at(CLOCK_REALTIME, until));
}

TOUCHLINE_REPLACE(int, pthread_mutex_unlock, pthread_mutex_t* mutex) {
  return unlock_mutex(mutex);
}

TOUCHLINE_REPLACE(int, pthread_rwlock_rdlock, pthread_rwlock_t* lock) {
  while (::pthread_rwlock_tryrdlock(lock) == EBUSY)
    wait_for(lock);
  return 0;
}

TOUCHLINE_REPLACE(int, pthread_rwlock_wrlock, pthread_rwlock_t* lock) {
  while (::pthread_rwlock_trywrlock(lock) == EBUSY)
    wait_for(lock);
  return 0;
}

TOUCHLINE_REPLACE(int, pthread_rwlock_unlock, pthread_rwlock_t* lock) {
  wake(lock);
  return TOUCHLINE_REAL(pthread_rwlock_unlock)(lock);
}

TOUCHLINE_REPLACE(int, sem_wait, sem_t* semaphore) {
  while (::sem_trywait(semaphore) != 0)
    wait_for(semaphore);
  return 0;
}

TOUCHLINE_REPLACE(int, sem_post, sem_t* semaphore) {
  wake(semaphore);
  return TOUCHLINE_REAL(sem_post)(semaphore);
}

// -- condition variables --------------------------------------------------------------------------

TOUCHLINE_REPLACE(int, pthread_cond_init, pthread_cond_t* condition,
                  const pthread_condattr_t* attributes) {
  clock_of(condition) = CLOCK_REALTIME;
  return attributes ? ::pthread_condattr_getclock(attributes, &clock_of(condition)) : 0;
}

TOUCHLINE_REPLACE(int, pthread_cond_destroy, pthread_cond_t* /*condition*/) {
  return 0;
}

TOUCHLINE_REPLACE(int, pthread_cond_wait, pthread_cond_t* condition, pthread_mutex_t* mutex) {
  return wait_on(condition, mutex, never);
}

TOUCHLINE_REPLACE(int, pthread_cond_timedwait, pthread_cond_t* condition, pthread_mutex_t* mutex,
                  const timespec* until) {
  return wait_on(condition, mutex, deadline_at(clock_of(condition), until));
}

TOUCHLINE_REPLACE(int, pthread_cond_clockwait, pthread_cond_t* condition, pthread_mutex_t* mutex,
                  clockid_t clock, const timespec* until) {
  return wait_on(condition, mutex, deadline_at(clock, until));
}

TOUCHLINE_REPLACE(int, pthread_cond_signal, pthread_cond_t* condition) {
  wake(condition, 1);
  return 0;
}

TOUCHLINE_REPLACE(int, pthread_cond_broadcast, pthread_cond_t* condition) {
  wake(condition);
  return 0;
}

/// The C++ library waits for futures and atomics this way.
TOUCHLINE_REPLACE(long, syscall, long number, ...) {
  std::array<long, 6> x{};
  va_list arguments;
  va_start(arguments, number);
  for (auto& argument : x)
    argument = va_arg(arguments, long);
  va_end(arguments);
  // NOLINTBEGIN(performance-no-int-to-ptr): a system call takes its pointers as numbers.
  if (number == SYS_futex)
    return simulate_futex(reinterpret_cast<const int*>(x[0]), static_cast<int>(x[1]),
                          static_cast<int>(x[2]), reinterpret_cast<const timespec*>(x[3]));
  if (number == SYS_getrandom) {
    fill_randomly(reinterpret_cast<void*>(x[0]), static_cast<size_t>(x[1]));
    return x[1];
  }
  // NOLINTEND(performance-no-int-to-ptr)
  return raw_call(number, x[0], x[1], x[2], x[3], x[4], x[5]);
}

// -- sleeping -------------------------------------------------------------------------------------

TOUCHLINE_REPLACE(int, clock_nanosleep, clockid_t clock, int flags, const timespec* time,
                  timespec* /*left*/) {
  sleep_until((flags & TIMER_ABSTIME) != 0 ? deadline_at(clock, time) : deadline_in(time));
  return 0;
}

TOUCHLINE_REPLACE(int, nanosleep, const timespec* duration, timespec* /*left*/) {
  sleep_until(deadline_in(duration));
  return 0;
}

TOUCHLINE_REPLACE(int, usleep, unsigned microseconds) {
  sleep_until(now_ns() + (microseconds * ns_per_us));
  return 0;
}

TOUCHLINE_REPLACE(unsigned, sleep, unsigned seconds) {
  sleep_until(now_ns() + (seconds * ns_per_second));
  return 0;
}

TOUCHLINE_REPLACE(int, sched_yield, void) {
  sleep_until(now_ns() + yield_ns);
  return 0;
}

// -- waits that would stop the whole simulation ---------------------------------------------------

#define TOUCHLINE_REFUSE(name)                                                                     \
  TOUCHLINE_REPLACE(int, name, void) {                                                             \
    unsupported(#name);                                                                            \
  }

TOUCHLINE_REFUSE(epoll_pwait)
TOUCHLINE_REFUSE(pause)
TOUCHLINE_REFUSE(pselect)
TOUCHLINE_REFUSE(pthread_barrier_wait)
TOUCHLINE_REFUSE(pthread_rwlock_clockrdlock)
TOUCHLINE_REFUSE(pthread_rwlock_clockwrlock)
TOUCHLINE_REFUSE(pthread_rwlock_timedrdlock)
TOUCHLINE_REFUSE(pthread_rwlock_timedwrlock)
TOUCHLINE_REFUSE(select)
TOUCHLINE_REFUSE(sem_clockwait)
TOUCHLINE_REFUSE(sem_timedwait)
TOUCHLINE_REFUSE(sigwait)
TOUCHLINE_REFUSE(sigwaitinfo)

} // namespace touchline::guest
