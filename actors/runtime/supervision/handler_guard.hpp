// Contains handlers that crash or do not return. See docs/adr/0095-containing-handlers.md.
#pragma once

#include "actors/runtime/options.hpp"
#include "actors/runtime/supervision/handler_thread.hpp"

#include <chrono>
#include <map>
#include <mutex>
#include <stdexcept>
#include <vector>

namespace touchline::actors {

/// A call that runs for this long is reported as slow.
inline constexpr int64_t slow_handler_ms = 1'000;

/// Abandoned calls that may still be running. With one more, the node exits to free their threads.
inline constexpr std::size_t max_abandoned_handlers = 32;

/// Loads that may be in a trial run at a time. Another one is refused as UNAVAILABLE, because it
/// can be repeated without end.
inline constexpr std::size_t max_trial_loads = 8;

/// Thrown instead of running a call that would crash, and after a call that was abandoned.
class handler_stopped : public std::runtime_error {
public:
  enum class reason : uint8_t {
    failed_trial,
    /// The call may have changed the entity's state.
    abandoned,
    too_many_trials,
  };

  handler_stopped(const std::string& text, reason cause) : runtime_error{text}, why{cause} {}

  reason why;
};

/// The key of the call that loads an entity.
call_key load_key(std::string_view address);

/// The key of the call that makes an entity's rows in a view.
call_key view_call_key(std::string_view address, std::string_view view_name);

/// The key of the call that handles a message, from the `load_key` of its receiver.
call_key message_key(call_key load, const header& head, uint32_t number);

/// Why the setting `blocked-entities` keeps an entity from running; nothing if it does not.
std::optional<std::string> why_blocked(const runtime_options& options, std::string_view address);

/// A call that is slow, or has been abandoned and still runs.
struct slow_call {
  std::string address;
  /// "the handler of seat.hold in show/hamlet".
  std::string handler;
  int64_t running_ms = 0;
  bool is_abandoned = false;
  bool is_replica_read = false;
  /// It runs on an entity's actor, which can be replaced.
  bool is_of_entity = false;
};

/// What the guard counts for each handler.
struct handler_incident {
  /// "slow", "timeout" or "crash".
  std::string_view what;
  std::string kind;
  /// The message's name, or "load".
  std::string message;

  friend auto operator<=>(const handler_incident&, const handler_incident&) = default;
};

/// The guard of one node. Thread safe.
class handler_guard {
public:
  /// `file` is where crashes are remembered; empty for nowhere.
  static std::shared_ptr<handler_guard> create(const std::filesystem::path& file,
                                               runtime_options options);

  /// The newest guard that exists; null for none. For code that reads a store without its node.
  static std::shared_ptr<handler_guard> of_process();

  /// Use `create`.
  handler_guard(const std::filesystem::path& file, runtime_options options);

  /// Runs a call where its time is limited and a crash is attributed to it. Without a guard it
  /// simply runs. Throws `handler_stopped` if it was abandoned meanwhile.
  template <class Run>
  static void run(handler_guard* guard, const handler_call& call, const Run& body) {
    if (!guard)
      return body();
    auto is_abandoned = false;
    {
      const scope running{*guard, call, is_abandoned};
      body();
    }
    if (is_abandoned)
      throw handler_stopped{"The handler was abandoned.", handler_stopped::reason::abandoned};
  }

  /// Whether an earlier failure casts doubt on a call.
  bool is_suspect(const call_key& key) const {
    return has_suspects_.load(std::memory_order_relaxed) && judge(key) != verdict::nothing;
  }

  /// Runs a suspect call in a child process. Throws `handler_stopped` if it must not run here.
  void try_first(handler_call& call, const std::function<void()>& body);

  /// To be called about ten times a second. Logs slow calls and crashes, and abandons calls that
  /// have reached the time limit.
  std::vector<slow_call> look();

  /// Whether `look` has logged a crash. The process ends at `let_crash_proceed`, or soon anyway.
  bool has_logged_crash() const;
  void let_crash_proceed();

  /// For a node that is stopping: calls are abandoned after `slow_handler_ms` from now on.
  void shorten_time_limit();

  std::vector<suspect> suspects() const;
  void add_suspects(const std::vector<suspect>& reported);

  std::map<handler_incident, uint64_t> incidents() const;
  uint64_t trial_runs() const noexcept { return trial_runs_; }
  const runtime_options& options() const noexcept { return options_; }

private:
  class scope {
  public:
    scope(handler_guard& guard, const handler_call& call, bool& is_abandoned);
    scope(const scope&) = delete;
    scope& operator=(const scope&) = delete;
    ~scope();

  private:
    handler_guard& guard_;
    handler_thread& thread_;
    bool& is_abandoned_;
  };

  struct watched_thread {
    std::shared_ptr<handler_thread> thread;
    /// The call that was running at the last look, and for how long it has been seen.
    uint64_t call = 0;
    int64_t running_ms = 0;
    std::optional<slow_call> slow = {};
    bool is_crash_noted = false;
    bool is_crash_logged = false;
  };

  verdict judge(const call_key& key) const;
  void adopt_this_thread();
  void look_at(watched_thread& x, int64_t elapsed_ms);
  void inspect_slow_call(watched_thread& x);
  void admit_trial(const handler_call& call);
  void note_load_error(const handler_call& call, const std::string& text);
  void note_failure(const handler_call& call, std::string_view what, failure_kind kind);
  void count(const handler_call& call, std::string_view what);
  bool may_log_trace();

  const runtime_options options_;
  const uint64_t id_;
  mutable std::mutex mutex_;
  crash_file file_;
  /// Marks of the threads for which the file has no room.
  std::vector<std::unique_ptr<call_mark>> spare_marks_;
  /// The index is that of the thread's mark.
  std::vector<watched_thread> threads_;
  std::map<handler_incident, uint64_t> incidents_;
  /// Why loads have failed, by the hash of the address. It is emptied at `max_suspects`.
  std::map<uint64_t, std::string> load_errors_;
  std::size_t trial_loads_ = 0;
  std::chrono::steady_clock::time_point last_look_ = std::chrono::steady_clock::now();
  std::optional<std::chrono::steady_clock::time_point> last_trace_;
  bool is_stopping_ = false;
  std::atomic<bool> has_suspects_ = false;
  std::atomic<uint64_t> trial_runs_ = 0;
};

} // namespace touchline::actors
