// SIGINT, SIGTERM and SIGHUP, as something to wait for.
#pragma once

#include <functional>

namespace touchline::nodes {

/// The terminal at which a process was started, if there was one. SIGHUP comes when it is closed,
/// and then the process ends. From anybody else the same signal asks a server to read its files
/// anew.
class own_terminal {
public:
  /// Before the process takes signals.
  own_terminal();

  /// Who was told to ignore SIGHUP (nohup) outlives the terminal.
  bool is_outlived() const noexcept { return is_outlived_; }

  /// Whether it has been closed, and the process has to end with it.
  bool ends_process() const;

private:
  bool was_there_;
  bool is_outlived_;
};

/// Blocks the three in this thread and in all that it begins later.
///
/// When SIGHUP asks to read files anew, `reload` is called; without that it ends the process too.
class end_signals {
public:
  explicit end_signals(std::function<void()> reload = {});
  end_signals(const end_signals&) = delete;
  end_signals& operator=(const end_signals&) = delete;
  ~end_signals();

  /// True when one has come that ends the process, or comes within `timeout_ms`. Calls `reload`.
  bool wait(int timeout_ms) const;

private:
  bool ends_by_hangup() const;

  const std::function<void()> reload_;
  const own_terminal terminal_;
  int ends_ = -1;
  int hangups_ = -1;
};

} // namespace touchline::nodes
