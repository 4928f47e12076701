// Keeps the signals of a program with its own `main` away from Touchline's threads.
#pragma once

#include <csignal>
#include <initializer_list>

namespace touchline::nodes {

/// Blocks signals in this thread while it lives, and for good in the threads started meanwhile.
/// Their writes then fail with an error instead of SIGPIPE or SIGXFSZ. Crash signals and profilers'
/// signals stay as they are.
class blocked_signals {
public:
  blocked_signals() {
    sigset_t blocked;
    sigfillset(&blocked);
    for (const int kept : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGTRAP, SIGSYS, SIGPROF})
      sigdelset(&blocked, kept);
    ::pthread_sigmask(SIG_BLOCK, &blocked, &before_);
  }
  blocked_signals(const blocked_signals&) = delete;
  blocked_signals& operator=(const blocked_signals&) = delete;
  ~blocked_signals() { ::pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

private:
  sigset_t before_{};
};

} // namespace touchline::nodes
