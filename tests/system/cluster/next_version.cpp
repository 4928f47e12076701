// A node as the next version of the program runs it, or on a machine that is not like the others:
// what it says of its version differs, and its clock and its disk, if the environment says so.
//
//   touchline_next node --config FILE --id N
//
//   TOUCHLINE_CLOCK_AHEAD_S   seconds that its clock is ahead
//   TOUCHLINE_SYNC_MS         milliseconds that each sync of its disk takes
//   TOUCHLINE_SLOW_WITH       a file: the disk is that slow only once it is there
#include "nodes/application/installed_application.hpp"
#include "nodes/command_line/commands.hpp"
#include "nodes/command_line/serving/run_node.hpp"
#include "server/league_application.hpp"

#include <spdlog/spdlog.h>

#include <atomic>
#include <cstdlib>
#include <ctime>
#include <span>

#include <sys/syscall.h>
#include <unistd.h>

namespace {

std::atomic<long> ahead_s = 0;
std::atomic<long> sync_ms = 0;
std::atomic<const char*> slow_with = nullptr;

long number_in(const char* variable) {
  const auto* text = std::getenv(variable); // NOLINT(concurrency-mt-unsafe): there is one thread
  return text ? std::strtol(text, nullptr, 10) : 0;
}

int sync_slowly(long which, int file) {
  constexpr long us = 1'000;
  if (sync_ms > 0 && (slow_with == nullptr || ::access(slow_with, F_OK) == 0))
    ::usleep(static_cast<useconds_t>(sync_ms * us));
  return static_cast<int>(::syscall(which, file));
}

} // namespace

// In the place of the C library's, for all libraries of the process.
extern "C" int clock_gettime(clockid_t which, timespec* out) noexcept {
  auto done = static_cast<int>(::syscall(SYS_clock_gettime, which, out));
  if (which == CLOCK_REALTIME)
    out->tv_sec += ahead_s;
  return done;
}
extern "C" int fdatasync(int file) {
  return sync_slowly(SYS_fdatasync, file);
}
extern "C" int fsync(int file) {
  return sync_slowly(SYS_fsync, file);
}

int main(int argc, char** argv) {
  using namespace touchline::nodes;
  if (auto mistake = install(touchline::league_application().version("99.0.0")))
    return fail(*mistake);
  // Creates the logger before other threads exist; ThreadSanitizer cannot see spdlog's own guard.
  spdlog::default_logger_raw();
  ahead_s = number_in("TOUCHLINE_CLOCK_AHEAD_S");
  sync_ms = number_in("TOUCHLINE_SYNC_MS");
  slow_with = std::getenv("TOUCHLINE_SLOW_WITH"); // NOLINT(concurrency-mt-unsafe): one thread
  std::span arguments{argv, static_cast<size_t>(argc)};
  if (arguments.size() != 6)
    return fail("touchline_next node --config FILE --id N");
  auto config = read_configuration(arguments[3]);
  if (!config)
    return fail(config.error());
  return run_node({*config, static_cast<uint32_t>(std::stoul(arguments[5])), std::nullopt});
}
