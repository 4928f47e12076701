#include "nodes/command_line/serving/end_signals.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <initializer_list>
#include <utility>

#include <fcntl.h>
#include <poll.h>
#include <sys/signalfd.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

/// Once it is closed, nobody in it has one any more.
bool has_terminal() {
  auto terminal = ::open("/dev/tty", O_RDONLY | O_NOCTTY | O_CLOEXEC);
  if (terminal >= 0)
    ::close(terminal);
  return terminal >= 0;
}

int receive_signals(std::initializer_list<int> which) {
  sigset_t set;
  sigemptyset(&set);
  for (auto signal : which)
    sigaddset(&set, signal);
  pthread_sigmask(SIG_BLOCK, &set, nullptr);
  return ::signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
}

} // namespace

own_terminal::own_terminal() : was_there_{has_terminal()} {
  struct sigaction before {};
  ::sigaction(SIGHUP, nullptr, &before);
  is_outlived_ = before.sa_handler == SIG_IGN;
}

bool own_terminal::ends_process() const {
  return !is_outlived_ && was_there_ && !has_terminal();
}

end_signals::end_signals(std::function<void()> reload) : reload_{std::move(reload)} {
  ends_ = receive_signals({SIGINT, SIGTERM});
  if (reload_ || !terminal_.is_outlived())
    hangups_ = receive_signals({SIGHUP});
}

end_signals::~end_signals() {
  ::close(ends_);
  if (hangups_ >= 0)
    ::close(hangups_);
}

bool end_signals::ends_by_hangup() const {
  return !reload_ || terminal_.ends_process();
}

bool end_signals::wait(int timeout_ms) const {
  using clock = std::chrono::steady_clock;
  const auto until = clock::now() + std::chrono::milliseconds{timeout_ms};
  for (;;) {
    auto left = std::chrono::ceil<std::chrono::milliseconds>(until - clock::now()).count();
    std::array<pollfd, 2> watched{pollfd{ends_, POLLIN, 0}, pollfd{hangups_, POLLIN, 0}};
    if (::poll(watched.data(), watched.size(), static_cast<int>(std::max<int64_t>(left, 0))) <= 0)
      return false;
    // What ends the process stays where it is, for whoever asks next.
    if (watched[0].revents != 0 || ends_by_hangup())
      return true;
    signalfd_siginfo about{};
    if (::read(hangups_, &about, sizeof about) == sizeof about)
      reload_();
  }
}

} // namespace touchline::nodes
