// The linker's --wrap option (../CMakeLists.txt) sends calls of a function F to __wrap_F, and calls
// of __real_F to the original.
#include "nodes/simulation/kit/shifted_clocks.hpp"

#include <ctime>

#include <sys/time.h>

namespace touchline::simulated {

namespace {

thread_local std::chrono::nanoseconds clock_shift{0};

void add_shift(timespec& x, std::chrono::nanoseconds shift) {
  using namespace std::chrono;
  const auto sum = seconds{x.tv_sec} + nanoseconds{x.tv_nsec} + shift;
  x.tv_sec = floor<seconds>(sum).count();
  x.tv_nsec = (sum - floor<seconds>(sum)).count();
}

} // namespace

shifted_clocks::shifted_clocks(std::chrono::nanoseconds shift) {
  clock_shift = shift;
}

shifted_clocks::~shifted_clocks() {
  clock_shift = {};
}

using system_time = std::chrono::system_clock::time_point;
using steady_time = std::chrono::steady_clock::time_point;

time_t real_time(time_t*) __asm__("__real_time");
time_t shifted_time(time_t*) __asm__("__wrap_time");
int real_gettimeofday(timeval*, void*) __asm__("__real_gettimeofday");
int shifted_gettimeofday(timeval*, void*) __asm__("__wrap_gettimeofday");
int real_clock_gettime(clockid_t, timespec*) __asm__("__real_clock_gettime");
int shifted_clock_gettime(clockid_t, timespec*) __asm__("__wrap_clock_gettime");
int real_timespec_get(timespec*, int) __asm__("__real_timespec_get");
int shifted_timespec_get(timespec*, int) __asm__("__wrap_timespec_get");
system_time real_system_now() __asm__("__real__ZNSt6chrono3_V212system_clock3nowEv");
system_time shifted_system_now() __asm__("__wrap__ZNSt6chrono3_V212system_clock3nowEv");
steady_time real_steady_now() __asm__("__real__ZNSt6chrono3_V212steady_clock3nowEv");
steady_time shifted_steady_now() __asm__("__wrap__ZNSt6chrono3_V212steady_clock3nowEv");

time_t shifted_time(time_t* out) {
  timespec now{real_time(nullptr), 0};
  add_shift(now, clock_shift);
  if (out)
    *out = now.tv_sec;
  return now.tv_sec;
}

int shifted_gettimeofday(timeval* out, void* zone) {
  const auto status = real_gettimeofday(out, zone);
  if (status == 0 && out) {
    timespec now{out->tv_sec, out->tv_usec * 1'000};
    add_shift(now, clock_shift);
    *out = {now.tv_sec, now.tv_nsec / 1'000};
  }
  return status;
}

int shifted_clock_gettime(clockid_t clock, timespec* out) {
  const auto status = real_clock_gettime(clock, out);
  const auto is_time_of_day = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
  if (status == 0)
    add_shift(*out, is_time_of_day ? clock_shift : std::chrono::abs(clock_shift));
  return status;
}

int shifted_timespec_get(timespec* out, int base) {
  const auto status = real_timespec_get(out, base);
  if (status != 0)
    add_shift(*out, clock_shift);
  return status;
}

system_time shifted_system_now() {
  return real_system_now() + clock_shift;
}

steady_time shifted_steady_now() {
  return real_steady_now() + std::chrono::abs(clock_shift);
}

} // namespace touchline::simulated
