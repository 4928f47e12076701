// Runs unmodified programs on simulated hosts (docs/adr/0131-the-whole-program-simulator.md). Only
// one thread of one process runs at any moment. Time is virtual, and the seed decides the rest.
#pragma once

#include "nodes/simulation/trace.hpp"
#include "nodes/simulation/world/guest_process.hpp"
#include "nodes/simulation/world/mail_session.hpp"
#include "nodes/simulation/world/tcp_network.hpp"

#include <sched.h>

#include <memory>
#include <utility>

namespace touchline::simulated {

/// Longer than any delay between a record and what follows from it, such as a partition's tick.
inline constexpr int64_t default_quiet_us = 300'000;

/// The maximum number of steps into which a skip is divided.
inline constexpr int64_t max_skip_steps = 24;

/// Processes that keep writing for this long have not settled.
inline constexpr int64_t max_settle_us = 120'000'000;

/// The mail server of every world. It needs no TLS or login.
inline constexpr const char* mail_host = "mail.simulator";
inline constexpr uint16_t mail_port = 25;

struct world_options {
  uint64_t seed = 1;
  /// The time of day at the start, in milliseconds since 1970.
  int64_t start_ms = 1'700'000'000'000;
  /// The working directory of all processes. Their files are real.
  std::filesystem::path folder = ".";
  /// Passwords that are set in the simulation are hashed with the least work. They fit only there.
  bool has_quick_passwords = false;
  /// Keys and tokens cannot be predicted, and processes see how much disk space is really free. The
  /// run then does not repeat.
  bool holds_real_data = false;
};

/// Something that the driver has to know.
struct world_event {
  enum class kind : uint8_t {
    /// The process `id` has ended.
    exited,
    /// A process has connected to what the driver serves. `bytes` is "host:port".
    accepted,
    /// `bytes` have arrived at the socket `id`.
    data,
    /// The peer of the socket `id` sends no more, or has refused it. The driver should close it.
    ended,
    /// The process `id` tried to reach "host:port" in `bytes`, which is outside the simulation.
    blocked,
    /// The mail server with the port `id` has accepted the email in `bytes`.
    email,
  };

  kind what;
  uint32_t id = 0;
  std::string bytes = {};
};

/// Use it from one thread. While it lives, that thread and all processes share one processor,
/// because they take turns anyway and a turn passes fastest that way.
class world {
public:
  /// Throws std::system_error.
  explicit world(world_options options);
  world(const world&) = delete;
  world& operator=(const world&) = delete;
  /// Kills all processes.
  ~world();

  // -- time ---------------------------------------------------------------------------------------

  /// Microseconds since the start.
  int64_t now_us() const noexcept { return time_.now_us(); }

  /// The true time of day.
  int64_t now_ms() const noexcept;

  /// `what` is called by `run_until`. Like every callback here, it must not run the world.
  void after(int64_t delay_us, std::function<void()> what);

  /// Runs until `is_done`, or for `limit_us`. Returns `is_done`.
  bool run_until(const std::function<bool()>& is_done, int64_t limit_us);
  void run_for(int64_t us);

  /// Calls `then` with true once no process has synced a file for `quiet_us`, or with false after
  /// `max_settle_us`.
  void when_settled(std::function<void(bool)> then, int64_t quiet_us = default_quiet_us);

  /// Lets a long time pass quickly, and then calls `then`. All hosts are suspended together, and
  /// woken at up to `max_steps` even intervals of an hour or more to do what has become due. It
  /// can take some seconds longer than `us`.
  void skip(int64_t us, std::function<void()> then, int64_t max_steps = max_skip_steps);

  /// Sets a host's time of day wrong by so much, or right with 0.
  void shift_clock(uint32_t host, int64_t ms);

  // -- processes ----------------------------------------------------------------------------------

  /// Returns the number of the process: 1, 2 and so on. Throws std::system_error.
  uint32_t spawn(const process_options& options);

  /// SIGKILL ends the process at once. Nothing happens if it has ended.
  void signal(uint32_t process, int number);

  /// Empty while it runs. After a signal, 128 and its number.
  std::optional<int> exit_status(uint32_t process) const;

  /// What it has written since the last call.
  process_output take_output(uint32_t process);

  // -- the driver's sockets -----------------------------------------------------------------------

  /// Returns the number of the socket: 1, 3, 5 and so on. It can send at once.
  uint32_t connect(const std::string& host, uint16_t port);
  void send(uint32_t socket, std::string_view bytes);
  void close(uint32_t socket);

  /// At most so many of the bytes that were sent have yet to be read. `send` itself has no limit.
  int64_t unread_bytes(uint32_t socket) const;

  /// Processes that connect to this name or address reach the driver.
  void serve(const std::string& host, uint16_t port) { network_.serve(host, port); }

  /// Adds another mail server, or changes what one refuses.
  void serve_mail(const std::string& host, uint16_t port, std::vector<mail_refusal> refusals = {});

  void set_link(uint32_t from, uint32_t to, const link_state& state);

  // -- what happened ------------------------------------------------------------------------------

  bool has_events() const noexcept { return !events_.empty(); }
  std::vector<world_event> take_events() { return std::exchange(events_, {}); }

  /// A hash of everything that has crossed the network, with its time.
  uint64_t trace_hash() const noexcept { return seen_.value(); }

private:
  struct live_process {
    std::unique_ptr<guest_process> guest;
    uint32_t clock = 1;
    int64_t wake_us = 0;
    /// It can be ahead of the world's.
    int64_t own_time_us = 0;

    int64_t due_us() const {
      return guest->has_posted() ? std::min(own_time_us, wake_us) : wake_us;
    }
  };

  struct ended_process {
    int status = 0;
    process_output output;
  };

  bool step(int64_t until_us);
  void resume(uint32_t number, int64_t horizon_us);
  void end(uint32_t number);
  void deliver(uint32_t process, const frame& head, std::string_view bytes);
  bool deliver_mail(const frame& head, std::string_view bytes);
  void check_settled(std::function<void(bool)> then, int64_t quiet_us, int64_t limit_us);
  void skip_steps(int64_t until_us, int64_t steps, std::function<void()> then);

  world_options options_;
  dice chance_;
  trace seen_;
  timeline time_;
  tcp_network network_;
  storage::file_descriptor library_;
  std::optional<cpu_set_t> earlier_processors_;
  std::map<uint32_t, live_process> running_;
  std::map<uint32_t, ended_process> ended_;
  std::map<uint32_t, int64_t> clock_errors_ms_;
  /// By "host:port", and by socket.
  std::map<std::string, mail_server, std::less<>> mail_servers_;
  std::map<uint32_t, mail_session> mail_sessions_;
  /// By socket.
  std::map<uint32_t, int64_t> unread_bytes_;
  std::vector<world_event> events_;
  int64_t last_sync_us_ = 0;
  uint32_t last_process_ = 0;
  uint32_t sockets_opened_ = 0;
};

} // namespace touchline::simulated
