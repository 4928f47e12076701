// A library for LD_PRELOAD that sets one process's time of day wrong. The file that
// SHIFTED_CLOCK_FILE names holds the error in seconds, and may change while the process runs.
#define _GNU_SOURCE
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const volatile int64_t* error_seconds;

__attribute__((constructor)) static void map_error(void) {
  const char* name = getenv("SHIFTED_CLOCK_FILE");
  const int file = name ? open(name, O_RDONLY) : -1;
  void* mapped = mmap(NULL, sizeof *error_seconds, PROT_READ, MAP_SHARED, file, 0);
  if (mapped == MAP_FAILED)
    abort();
  close(file);
  error_seconds = mapped;
}

int clock_gettime(clockid_t clock, struct timespec* out) {
  const int status = (int)syscall(SYS_clock_gettime, clock, out);
  if (status == 0 && error_seconds && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE))
    out->tv_sec += *error_seconds;
  return status;
}

int gettimeofday(struct timeval* restrict out, void* restrict zone) {
  struct timespec now;
  (void)zone;
  clock_gettime(CLOCK_REALTIME, &now);
  TIMESPEC_TO_TIMEVAL(out, &now);
  return 0;
}

time_t time(time_t* out) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (out)
    *out = now.tv_sec;
  return now.tv_sec;
}

// The kernel compares a deadline with the machine's clock, so a wait would be too long or too short
// by the error. A deadline before 2001 is one of the monotonic clock.
int pthread_cond_timedwait(pthread_cond_t* restrict condition, pthread_mutex_t* restrict mutex,
                           const struct timespec* restrict deadline) {
  const time_t earliest_time_of_day = 1000000000;
  if (deadline->tv_sec < earliest_time_of_day)
    return pthread_cond_clockwait(condition, mutex, CLOCK_MONOTONIC, deadline);
  struct timespec real = *deadline;
  real.tv_sec -= error_seconds ? *error_seconds : 0;
  return pthread_cond_clockwait(condition, mutex, CLOCK_REALTIME, &real);
}
