// Runs a test, and writes what it cost to a file for tools/test-costs.
//
//   record_cost FILE COMMAND...
//
// FILE gets one line: the processor seconds of the command and of every process that it started,
// the elapsed seconds, and the exit status. The exit status is passed on.
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <ctime>

namespace {

constexpr int exit_cannot_run = 127;

/// As in a shell, the exit status after a signal is this plus the signal's number.
constexpr int exit_signal_base = 128;

/// How long to wait for servers that the test killed just before it ended.
constexpr double max_orphan_wait_seconds = 1;
constexpr useconds_t orphan_poll_microseconds = 5000;

double monotonic_seconds() {
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) / 1e9;
}

double seconds_of(const timeval& time) {
  return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
}

/// Returns the command's exit status, and collects the orphans that end before it.
int wait_for(pid_t command, const char* name) {
  int status = 0;
  for (pid_t ended = 0; ended != command;) {
    ended = wait(&status);
    if (ended < 0 && errno != EINTR)
      return exit_cannot_run;
  }
  if (WIFEXITED(status))
    return WEXITSTATUS(status);
  std::fprintf(stderr, "%s was ended by a signal: %s\n", name, strsignal(WTERMSIG(status)));
  return exit_signal_base + WTERMSIG(status);
}

void collect_orphans() {
  const double deadline = monotonic_seconds() + max_orphan_wait_seconds;
  for (pid_t ended = 0; ended >= 0 && monotonic_seconds() < deadline;) {
    ended = waitpid(-1, nullptr, WNOHANG);
    if (ended == 0)
      usleep(orphan_poll_microseconds);
  }
}

/// A cost that cannot be written is reported, but does not fail the test.
void write_cost(const char* path, double elapsed, int status) {
  rusage usage{};
  getrusage(RUSAGE_CHILDREN, &usage);
  std::FILE* file = std::fopen(path, "w");
  if (file == nullptr) {
    std::fprintf(stderr, "Cannot record the cost in %s: %s\n", path, std::strerror(errno));
    return;
  }
  std::fprintf(file, "%.2f %.2f %d\n", seconds_of(usage.ru_utime) + seconds_of(usage.ru_stime),
               elapsed, status);
  std::fclose(file);
}

} // namespace

int main(int argc, char** argv) {
  if (argc < 3) {
    std::fputs("Usage: record_cost FILE COMMAND...\n", stderr);
    return exit_cannot_run;
  }
  const char* const path = argv[1];
  char** const command = argv + 2;
  // A test that CTest kills after its timeout must not keep the cost of an earlier run.
  unlink(path);
  // The kernel counts only processes that were waited for. Chromium's helpers and killed servers
  // often outlive their parents, so this process adopts them.
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  // A thread that wakes then waits for its turn, which saves up to a tenth of a test's time in
  // context switches. The test can run without it.
  const sched_param batch{};
  sched_setscheduler(0, SCHED_BATCH, &batch);
  const double started = monotonic_seconds();
  const pid_t child = fork();
  if (child <= 0) {
    if (child == 0)
      execvp(command[0], command);
    std::fprintf(stderr, "Cannot run %s: %s\n", command[0], std::strerror(errno));
    _exit(exit_cannot_run);
  }
  const int status = wait_for(child, command[0]);
  const double elapsed = monotonic_seconds() - started;
  collect_orphans();
  write_cost(path, elapsed, status);
  return status;
}
