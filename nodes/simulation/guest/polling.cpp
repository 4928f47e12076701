// poll and epoll.
#include "nodes/simulation/guest/descriptor.hpp"
#include "nodes/simulation/guest/real_calls.hpp"
#include "nodes/simulation/guest/scheduler.hpp"

#include <poll.h>
#include <sys/epoll.h>

#include <deque>
#include <map>

namespace touchline::guest {

namespace {

constexpr uint32_t always_reported = POLLERR | POLLHUP;

int64_t deadline_in_ms(int timeout_ms) {
  return timeout_ms < 0 ? never : now_ns() + (timeout_ms * ns_per_ms);
}

class poll_watcher final : public watcher {
public:
  poll_watcher() = default;
  poll_watcher(const poll_watcher&) = delete;
  poll_watcher& operator=(const poll_watcher&) = delete;
  ~poll_watcher() {
    for (const auto& x : watched_)
      std::erase(x->watchers, this);
  }

  void watch(std::shared_ptr<descriptor> x) {
    x->watchers.push_back(this);
    watched_.push_back(std::move(x));
  }

  void notice() override { wake(this); }

private:
  std::vector<std::shared_ptr<descriptor>> watched_;
};

int count_ready(std::span<pollfd> entries) {
  int ready = 0;
  for (auto& entry : entries) {
    const auto x = find_descriptor(entry.fd);
    // A real file is always ready.
    const uint32_t readiness = x ? x->readiness() : POLLIN | POLLOUT;
    const auto wanted = entry.fd < 0 ? 0 : static_cast<uint32_t>(entry.events) | always_reported;
    entry.revents = static_cast<short>(readiness & wanted);
    ready += entry.revents != 0 ? 1 : 0;
  }
  return ready;
}

int poll_until(std::span<pollfd> entries, int64_t deadline_ns) {
  poll_watcher waiting;
  for (const auto& entry : entries)
    if (auto x = find_descriptor(entry.fd))
      waiting.watch(std::move(x));
  for (;; wait_for(&waiting, deadline_ns))
    if (const auto ready = count_ready(entries); ready > 0 || now_ns() >= deadline_ns)
      return ready;
}

class epoll_set final : public descriptor {
public:
  uint32_t readiness() override { unsupported("polling an epoll descriptor"); }

  int control(int operation, int number, const epoll_event* event) {
    const auto x = find_descriptor(number);
    if (!x)
      return fail(EPERM);
    auto at = entries_.find(number);
    // Closing a descriptor removes it, and its number may have been used again.
    if (at != entries_.end() && at->second.target.lock() != x) {
      entries_.erase(at);
      at = entries_.end();
    }
    if ((at == entries_.end()) != (operation == EPOLL_CTL_ADD))
      return fail(at == entries_.end() ? ENOENT : EEXIST);
    if (operation == EPOLL_CTL_DEL) {
      entries_.erase(at);
      return 0;
    }
    auto& added = entries_.try_emplace(number, *this, x).first->second;
    added.event = *event;
    added.notice();
    return 0;
  }

  int collect(std::span<epoll_event> out) {
    size_t count = 0;
    for (auto left = candidates_.size(); left > 0 && count < out.size(); --left) {
      auto& x = *candidates_.front();
      candidates_.pop_front();
      const auto ready = x.ready_events();
      x.is_candidate = ready != 0 && (x.event.events & (EPOLLET | EPOLLONESHOT)) == 0;
      if (x.is_candidate)
        candidates_.push_back(&x);
      if (ready == 0)
        continue;
      out[count++] = {ready, x.event.data};
      if ((x.event.events & EPOLLONESHOT) != 0)
        x.event.events = 0;
    }
    return static_cast<int>(count);
  }

private:
  struct entry final : watcher {
    entry(epoll_set& set, const std::shared_ptr<descriptor>& x) : owner{set}, target{x} {
      x->watchers.push_back(this);
    }
    entry(const entry&) = delete;
    entry& operator=(const entry&) = delete;
    ~entry() {
      if (const auto x = target.lock())
        std::erase(x->watchers, this);
      std::erase(owner.candidates_, this);
    }

    uint32_t ready_events() const {
      const auto x = target.lock();
      return x && event.events != 0 ? x->readiness() & (event.events | always_reported) : 0;
    }

    void notice() override {
      if (ready_events() == 0)
        return;
      if (!is_candidate)
        owner.candidates_.push_back(this);
      is_candidate = true;
      wake(&owner, 1);
    }

    epoll_set& owner;
    std::weak_ptr<descriptor> target;
    epoll_event event{};
    bool is_candidate = false;
  };

  std::deque<entry*> candidates_;
  std::map<int, entry> entries_;
};

} // namespace

TOUCHLINE_REPLACE(int, poll, pollfd* entries, nfds_t count, int timeout_ms) {
  return poll_until({entries, count}, deadline_in_ms(timeout_ms));
}

TOUCHLINE_REPLACE(int, __poll_chk, pollfd* entries, nfds_t count, int timeout_ms, size_t /*room*/) {
  return simulated_poll(entries, count, timeout_ms);
}

TOUCHLINE_REPLACE(int, ppoll, pollfd* entries, nfds_t count, const timespec* timeout, void*) {
  return poll_until({entries, count}, deadline_in(timeout));
}

TOUCHLINE_REPLACE(int, epoll_create1, int /*flags*/) {
  return open_descriptor(std::make_shared<epoll_set>(), 0);
}

TOUCHLINE_REPLACE(int, epoll_create, int /*size*/) {
  return simulated_epoll_create1(0);
}

TOUCHLINE_REPLACE(int, epoll_ctl, int number, int operation, int target, epoll_event* event) {
  const auto set = find_as<epoll_set>(number);
  return set ? set->control(operation, target, event) : fail(EBADF);
}

TOUCHLINE_REPLACE(int, epoll_wait, int number, epoll_event* out, int room, int timeout_ms) {
  const auto set = find_as<epoll_set>(number);
  if (!set)
    return fail(EBADF);
  for (const auto deadline_ns = deadline_in_ms(timeout_ms);; wait_for(set.get(), deadline_ns))
    if (const auto ready = set->collect({out, static_cast<size_t>(room)});
        ready > 0 || now_ns() >= deadline_ns)
      return ready;
}

} // namespace touchline::guest
