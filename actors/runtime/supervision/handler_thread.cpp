#include "actors/runtime/supervision/handler_thread.hpp"

#include "storage/file_descriptor.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <limits>
#include <mutex>
#include <string>
#include <tuple>
#include <vector>

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

namespace touchline::actors {

namespace {

constexpr std::array crash_signals{SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGTRAP};

/// How long a crashed thread waits for the node to log the crash and to tell its peers.
constexpr int crash_report_timeout_ms = 3'000;

constexpr std::size_t signal_stack_bytes = std::size_t{64} << 10U;

/// Where a forked child writes its report.
constexpr int child_report_descriptor = 3;

/// Below the node's own threads.
constexpr int trial_priority = 5;

// NOLINTBEGIN(cppcoreguidelines-avoid-non-const-global-variables): a signal handler has no context.
std::array<struct sigaction, NSIG> earlier_actions{};
std::atomic<bool> has_crashed_handler = false;
std::atomic<bool> is_forked_child = false;
thread_local handler_thread* signalled_thread = nullptr;
// NOLINTEND(cppcoreguidelines-avoid-non-const-global-variables)

void write_all(int descriptor, std::string_view text) {
  std::ignore = ::write(descriptor, text.data(), text.size());
}

[[noreturn]] void end_child(const crash_report& report) {
  std::ignore = ::write(child_report_descriptor, &report, sizeof report);
  ::_exit(0);
}

/// True if the node has reported the crash in time.
bool wait_for_report(handler_thread& thread) {
  thread.mark->state = call_mark::stage::crashed;
  thread.state = handler_thread::stage::crashed;
  has_crashed_handler = true;
  constexpr timespec millisecond{0, 1'000'000};
  for (int waited_ms = 0; waited_ms < crash_report_timeout_ms && !thread.may_die; ++waited_ms)
    ::nanosleep(&millisecond, nullptr);
  return thread.may_die;
}

void on_crash_signal(int signal, siginfo_t* info, void* /*context*/) {
  // A signal that another process has sent is not the handler's fault.
  const auto is_own = info->si_code > 0 || info->si_pid == ::getpid();
  auto* thread = signalled_thread;
  const auto is_in_handler = is_own && thread && thread->state != handler_thread::stage::idle;
  // Unwinding a damaged stack can end the process, so the mark comes first.
  if (is_in_handler && !is_forked_child)
    thread->mark->state = call_mark::stage::crashed;
  crash_report report{signal, false, false, is_in_handler ? thread->call->position.load() : 0, {}};
  // This function, and the return from the signal.
  report.trace.capture(2);
  if (is_forked_child)
    end_child(report);
  if (is_in_handler)
    thread->crash = report;
  if (!is_in_handler || !wait_for_report(*thread)) {
    write_all(STDERR_FILENO, "The program has crashed");
    if (is_in_handler) {
      write_all(STDERR_FILENO, " in a handler of ");
      write_all(STDERR_FILENO, thread->call->address);
    }
    write_all(STDERR_FILENO, ". Stack trace:\n");
    report.trace.write_offsets();
  }
  ::sigaction(signal, &earlier_actions[static_cast<std::size_t>(signal)], nullptr);
  // After a fault the instruction runs again, which gives a sanitizer or debugger its context.
  if (info->si_code <= 0 || signal == SIGTRAP)
    std::ignore = std::raise(signal);
}

void install_crash_handlers() {
  static std::mutex mutex;
  const std::lock_guard lock{mutex};
  stack_trace{}.capture(0);
  struct sigaction action {};
  action.sa_sigaction = on_crash_signal;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  for (const auto signal : crash_signals)
    if (struct sigaction earlier{};
        ::sigaction(signal, &action, &earlier) == 0 && earlier.sa_sigaction != on_crash_signal)
      earlier_actions.at(static_cast<std::size_t>(signal)) = earlier;
}

/// Lives as long as its thread.
class thread_registration {
public:
  thread_registration() { thread->system_id = ::gettid(); }
  thread_registration(const thread_registration&) = delete;
  thread_registration& operator=(const thread_registration&) = delete;

  ~thread_registration() {
    // The handler has called exit(), which a service manager could take for a clean stop.
    if (thread->state != handler_thread::stage::idle)
      std::abort();
    signalled_thread = nullptr;
    thread->has_ended = true;
    const stack_t none{nullptr, SS_DISABLE, 0};
    if (!signal_stack_.empty())
      ::sigaltstack(&none, nullptr);
  }

  void add_signal_stack() {
    if (stack_t present{}; ::sigaltstack(nullptr, &present) != 0 || present.ss_flags != SS_DISABLE)
      return;
    signal_stack_.resize(signal_stack_bytes);
    const stack_t own{signal_stack_.data(), 0, signal_stack_.size()};
    ::sigaltstack(&own, nullptr);
  }

  const std::shared_ptr<handler_thread> thread = std::make_shared<handler_thread>();

private:
  std::vector<char> signal_stack_;
};

thread_registration& own_registration() {
  thread_local thread_registration registration;
  return registration;
}

/// The child must not keep the node's sockets and locks open, nor outlive it.
[[noreturn]] void become_trial(int report, pid_t parent, const std::function<void()>& run) {
  is_forked_child = true;
  if (::prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || ::getppid() != parent)
    ::_exit(0);
  ::dup2(report, child_report_descriptor);
  ::close_range(child_report_descriptor + 1, std::numeric_limits<unsigned>::max(), 0);
  const rlimit no_core{0, 0};
  ::setrlimit(RLIMIT_CORE, &no_core);
  ::setpriority(PRIO_PROCESS, 0, trial_priority);
  // If the handler exhausts the memory, the system should choose this process and not the node.
  write_all(::open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC), "1000");
  try {
    run();
  } catch (...) { // NOLINT(bugprone-empty-catch): the real call throws it again.
  }
  end_child({});
}

/// Counts in steps, so that a pause of the whole machine does not use up the time.
bool wait_until_readable(int descriptor, std::chrono::milliseconds timeout,
                         const std::function<void()>& at_each_step) {
  constexpr std::chrono::milliseconds step{10};
  pollfd watched{descriptor, POLLIN, 0};
  for (auto left = timeout; left.count() > 0; left -= step) {
    at_each_step();
    if (::poll(&watched, 1, static_cast<int>(step.count())) > 0)
      return true;
  }
  return false;
}

/// The resident memory of a process, without mapped files; 0 if it is unknown.
std::size_t allocated_bytes(pid_t process) {
  std::size_t total = 0;
  std::size_t resident = 0;
  std::size_t mapped = 0;
  std::ifstream pages{"/proc/" + std::to_string(process) + "/statm"};
  return pages >> total >> resident >> mapped
           ? (resident - mapped) * static_cast<std::size_t>(::getpagesize())
           : 0;
}

struct child_outcome {
  std::optional<crash_report> report;
  std::chrono::microseconds processor_time = {};
};

child_outcome run_child_once(const std::function<void()>& run, std::chrono::milliseconds timeout,
                             const std::function<void()>& on_growth) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0)
    return {};
  const storage::file_descriptor from_child{ends[0]};
  storage::file_descriptor to_parent{ends[1]};
  const auto parent = ::getpid();
  const auto inherited_bytes = allocated_bytes(parent);
  const auto child = ::fork();
  if (child == 0)
    become_trial(to_parent.get(), parent, run);
  if (child < 0)
    return {};
  to_parent = {};
  const auto watch_memory = [&] {
    if (allocated_bytes(child) >= inherited_bytes + large_trial_bytes)
      on_growth();
  };
  crash_report report{0, false, true, 0, {}};
  while (report.is_progress) {
    report.has_timed_out = !wait_until_readable(from_child.get(), timeout, watch_memory);
    if (report.has_timed_out || ::read(from_child.get(), &report, sizeof report) != sizeof report)
      break;
  }
  if (report.has_timed_out)
    ::kill(child, SIGKILL);
  int status = 0;
  rusage used{};
  while (::wait4(child, &status, 0, &used) < 0 && errno == EINTR)
    continue;
  if (!report.is_progress && report.signal == 0)
    return {};
  if (report.is_progress && WIFSIGNALED(status))
    report.signal = WTERMSIG(status);
  return {report, std::chrono::seconds{used.ru_utime.tv_sec}
                    + std::chrono::microseconds{used.ru_utime.tv_usec}};
}

} // namespace

const std::shared_ptr<handler_thread>& this_handler_thread() {
  return own_registration().thread;
}

void catch_crashes_of_this_thread() {
  install_crash_handlers();
  own_registration().add_signal_stack();
  signalled_thread = this_handler_thread().get();
}

bool is_process_crashing() noexcept {
  return has_crashed_handler.load(std::memory_order_relaxed);
}

void note_trial_progress(uint64_t position) {
  const crash_report report{0, false, true, position, {}};
  std::ignore = ::write(child_report_descriptor, &report, sizeof report);
}

std::optional<crash_report> run_in_child(const std::function<void()>& run,
                                         std::chrono::milliseconds timeout,
                                         const std::function<void()>& on_growth) {
  auto first = run_child_once(run, timeout, on_growth);
  // A child can inherit a lock that another thread held, and then waits for it for ever.
  return first.report && first.report->has_timed_out && first.processor_time < timeout / 10
           ? run_child_once(run, timeout, on_growth).report
           : first.report;
}

} // namespace touchline::actors
