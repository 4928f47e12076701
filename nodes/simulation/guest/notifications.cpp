#include "nodes/simulation/guest/notifications.hpp"

#include "nodes/simulation/guest/descriptor.hpp"
#include "nodes/simulation/guest/real_calls.hpp"
#include "nodes/simulation/guest/scheduler.hpp"

#include <poll.h>
#include <sys/signalfd.h>
#include <sys/timerfd.h>

#include <algorithm>
#include <csignal>
#include <cstring>
#include <utility>

namespace touchline::guest {

namespace {

/// All that exist of a kind. The list is never destroyed, because they may outlive `main`.
template <class Kind>
std::vector<Kind*>& all_of() {
  static auto* const list = new std::vector<Kind*>;
  return *list;
}

/// An eventfd.
class counter : public descriptor {
public:
  uint32_t readiness() override { return POLLOUT | (count > 0 ? POLLIN : 0); }

  ssize_t read(std::span<char> into) override {
    if (into.size() < sizeof count || count == 0)
      return fail(count == 0 ? EAGAIN : EINVAL);
    std::memcpy(into.data(), &count, sizeof count);
    count = 0;
    return sizeof count;
  }

  ssize_t write(std::span<const char> bytes) override {
    uint64_t added = 0;
    if (bytes.size() < sizeof added)
      return fail(EINVAL);
    std::memcpy(&added, bytes.data(), sizeof added);
    count += added;
    changed();
    return sizeof added;
  }

  uint64_t count = 0;
};

class alarm final : public counter {
public:
  explicit alarm(clockid_t its_clock) : clock{its_clock} { all_of<alarm>().push_back(this); }
  ~alarm() override { std::erase(all_of<alarm>(), this); }

  uint32_t readiness() override { return count > 0 ? POLLIN : 0; }

  const clockid_t clock;
  int64_t due_ns = never;
};

/// Bit N - 1 stands for signal N.
constinit uint64_t pending_signals = 0;

uint64_t signal_bit(int signal) {
  return uint64_t{1} << static_cast<unsigned>(signal - 1);
}

class signal_queue final : public descriptor {
public:
  explicit signal_queue(const sigset_t& mask) : mask_{mask} {
    all_of<signal_queue>().push_back(this);
  }
  ~signal_queue() override { std::erase(all_of<signal_queue>(), this); }

  uint32_t readiness() override { return first_pending() != 0 ? POLLIN : 0; }

  ssize_t read(std::span<char> into) override {
    const auto signal = first_pending();
    signalfd_siginfo about{};
    if (signal == 0 || into.size() < sizeof about)
      return fail(signal == 0 ? EAGAIN : EINVAL);
    pending_signals &= ~signal_bit(signal);
    about.ssi_signo = static_cast<uint32_t>(signal);
    std::memcpy(into.data(), &about, sizeof about);
    return sizeof about;
  }

private:
  int first_pending() const {
    for (int signal = 1; pending_signals != 0 && signal < NSIG; ++signal)
      if ((pending_signals & signal_bit(signal)) != 0 && ::sigismember(&mask_, signal) == 1)
        return signal;
    return 0;
  }

  sigset_t mask_;
};

} // namespace

int64_t next_alarm_ns() {
  auto earliest_ns = never;
  for (const auto* x : all_of<alarm>())
    earliest_ns = std::min(earliest_ns, x->due_ns);
  return earliest_ns;
}

bool fire_alarms() {
  auto has_fired = false;
  for (auto* x : all_of<alarm>())
    if (x->due_ns <= now_ns()) {
      x->due_ns = never;
      x->count = 1;
      x->changed();
      has_fired = true;
    }
  return has_fired;
}

void deliver_signal(int signal) {
  sigset_t blocked;
  ::pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
  if (::sigismember(&blocked, signal) != 1) {
    ::raise(signal);
    return;
  }
  pending_signals |= signal_bit(signal);
  for (auto* x : all_of<signal_queue>())
    x->changed();
}

TOUCHLINE_REPLACE(int, eventfd, unsigned count, int flags) {
  auto x = std::make_shared<counter>();
  x->count = count;
  return open_descriptor(std::move(x), flags);
}

TOUCHLINE_REPLACE(int, eventfd_read, int number, uint64_t* count) {
  const auto x = find_descriptor(number);
  if (!x)
    return fail(EBADF);
  return read_from(*x, {reinterpret_cast<char*>(count), sizeof *count}) < 0 ? -1 : 0;
}

TOUCHLINE_REPLACE(int, eventfd_write, int number, uint64_t count) {
  const auto x = find_descriptor(number);
  if (!x)
    return fail(EBADF);
  return x->write({reinterpret_cast<const char*>(&count), sizeof count}) < 0 ? -1 : 0;
}

TOUCHLINE_REPLACE(int, timerfd_create, clockid_t clock, int flags) {
  return open_descriptor(std::make_shared<alarm>(clock), flags);
}

TOUCHLINE_REPLACE(int, timerfd_settime, int number, int flags, const itimerspec* setting,
                  itimerspec* before) {
  const auto x = find_as<alarm>(number);
  if (!x)
    return fail(EBADF);
  const auto is_zero = [](const timespec& time) { return time.tv_sec == 0 && time.tv_nsec == 0; };
  if (!is_zero(setting->it_interval))
    unsupported("a timerfd that repeats");
  if (before) {
    const auto left_ns = x->due_ns == never ? 0 : std::max<int64_t>(x->due_ns - now_ns(), 1);
    *before = {{}, {left_ns / ns_per_second, left_ns % ns_per_second}};
  }
  const auto& time = setting->it_value;
  x->count = 0;
  x->due_ns = (flags & TFD_TIMER_ABSTIME) != 0 ? deadline_at(x->clock, &time) : deadline_in(&time);
  if (is_zero(time))
    x->due_ns = never;
  fire_alarms();
  return 0;
}

TOUCHLINE_REPLACE(int, signalfd, int number, const sigset_t* mask, int flags) {
  if (number != -1)
    unsupported("changing a signalfd");
  return open_descriptor(std::make_shared<signal_queue>(*mask), flags);
}

} // namespace touchline::guest
