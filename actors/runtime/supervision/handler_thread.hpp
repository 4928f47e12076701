// What a thread shows of the handler that it is running: to the guard, to the event loop, and to
// its own signal handler.
#pragma once

#include "actors/runtime/supervision/crash_file.hpp"
#include "actors/runtime/supervision/stack_trace.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace touchline {
struct header;
} // namespace touchline

namespace touchline::actors {

/// The base of every actor that runs an application's handlers.
class runs_handlers {
public:
  /// The guard has abandoned the running call, and discards whatever it returns. Called on the
  /// guard's thread, while the call cannot end.
  virtual void handler_timed_out(const std::string& why, bool while_loading) = 0;

protected:
  runs_handlers() = default;
  runs_handlers(const runs_handlers&) = default;
  runs_handlers& operator=(const runs_handlers&) = default;
  ~runs_handlers() = default;
};

/// A call of `decide` or `apply`.
struct handler_call {
  std::string_view address;
  call_key key;
  /// Null while stored events are applied.
  const header* head = nullptr;
  runs_handlers* owner = nullptr;
  /// It holds up the node's reads from replicas.
  bool is_replica_read = false;
  trial_kind trial = trial_kind::none;
  /// The stored record that is being applied.
  std::atomic<uint64_t> position = 0;
};

/// How a handler crashed. It can be copied as bytes from a forked child.
struct crash_report {
  /// 0 if the process ended without a signal.
  int signal = 0;
  bool has_timed_out = false;
  /// From a child that goes on.
  bool is_progress = false;
  uint64_t position = 0;
  stack_trace trace;
};

/// One for each thread that has run a handler.
struct handler_thread {
  enum class stage : uint8_t {
    idle,
    running,
    /// The guard is reading `call`, which therefore must not end.
    inspected,
    abandoned,
    crashed,
  };

  std::atomic<stage> state = stage::idle;
  /// Counts the calls, so that the guard can tell one long call from many short ones.
  std::atomic<uint64_t> calls = 0;
  std::atomic<bool> is_in_trial = false;
  const handler_call* call = nullptr;
  /// Never null during a call.
  call_mark* mark = nullptr;
  /// The guard that knows this thread.
  std::atomic<uint64_t> guard = 0;
  std::atomic<int> system_id = 0;
  std::atomic<bool> has_ended = false;
  /// Valid in the stage `crashed`.
  crash_report crash;
  /// The crash has been reported, so the process may end.
  std::atomic<bool> may_die = false;
};

/// The calling thread's.
const std::shared_ptr<handler_thread>& this_handler_thread();

/// Makes a crash on the calling thread wait until it has been reported, even after a stack
/// overflow. A crash outside of a handler writes a stack trace and ends the process at once.
void catch_crashes_of_this_thread();

/// Whether a handler has crashed, so that the process is about to end.
bool is_process_crashing() noexcept;

/// In a forked child: the record at `position` is next, and has the whole time limit.
void note_trial_progress(uint64_t position);

/// A trial run that allocates this much could be the reason why its node is killed.
inline constexpr std::size_t large_trial_bytes = std::size_t{16} << 20U;

/// Runs a function in a forked copy of this process, where it can change nothing. Returns a report
/// if it crashes, or runs for longer than `timeout`. An exception is not a failure, and nor is a
/// process that cannot be started. Calls `on_growth` while the child has grown by
/// `large_trial_bytes` or more.
std::optional<crash_report> run_in_child(const std::function<void()>& run,
                                         std::chrono::milliseconds timeout,
                                         const std::function<void()>& on_growth);

} // namespace touchline::actors
