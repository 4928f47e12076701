// Runs the threads of a process one at a time, in virtual time. A thread runs until it waits, and
// the seed then chooses the next. Nothing here needs a lock, and all of it works before `main`.
#pragma once

#include "nodes/simulation/guest/protocol.hpp"

#include <pthread.h>

#include <cstdint>
#include <ctime>

namespace touchline::guest {

using simulated::never;

inline constexpr int64_t ns_per_us = 1'000;
inline constexpr int64_t ns_per_ms = 1'000'000;
inline constexpr int64_t ns_per_second = 1'000'000'000;

/// Nanoseconds since the simulation began.
int64_t now_ns();

/// Does nothing if the time has been reached.
void advance_to(int64_t time_ns);

/// Sets what the time of day was at time 0.
void set_time_of_day(int64_t offset_ns);

/// What a clock showed at time 0.
int64_t clock_offset_ns(clockid_t clock);

/// Converts a duration, or what a clock will show, to a time. Null means `never`.
int64_t deadline_in(const timespec* duration);
int64_t deadline_at(clockid_t clock, const timespec* time);

/// Lets other threads run until `wake` is called with `key`. False if the deadline came first.
bool wait_for(const void* key, int64_t deadline_ns = never);

void sleep_until(int64_t deadline_ns);

/// Ends the longest waits for `key`, and returns how many.
int wake(const void* key, int count = INT32_MAX);

/// The number of the calling thread, from 1.
int own_thread();

int start_thread(pthread_t* handle, const pthread_attr_t* attributes, void* (*function)(void*),
                 void* argument);
int join_thread(pthread_t handle, void** result);

/// Is called while all threads wait, with the earliest of their deadlines. It must advance the time
/// or wake a thread.
using idle_function = void (*)(int64_t deadline_ns);

void start_scheduler(uint64_t seed, idle_function on_idle);

} // namespace touchline::guest
