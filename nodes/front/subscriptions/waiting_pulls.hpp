// Holds the requests of consumers that have caught up, until their feed grows.
#pragma once

#include "nodes/access/periodic_thread.hpp"
#include "nodes/front/dispatch/gateway.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace touchline::front {

/// Requests of one share that wait at one gateway. A further one is answered at once.
inline constexpr size_t max_waiting_pulls = 1'000;

/// Thread safe. Its thread starts with the first request, and reads each feed's end once a poll.
class waiting_pulls {
public:
  /// `services` must outlive it.
  explicit waiting_pulls(gateway& services) : services_{services} {}

  /// Calls `resume` once: when the feed is longer than `position`, at `until_ms` on the steady
  /// clock, or when the gateway stops. `resume` must not block.
  void add(const actors::share_key& share, std::string feed, uint64_t position, int64_t until_ms,
           std::function<void()> resume);

  /// Resumes all requests, and holds no more.
  void close();

  size_t size();

private:
  struct waiting_pull {
    actors::share_key share;
    std::string feed;
    uint64_t position = 0;
    int64_t until_ms = 0;
    std::function<void()> resume;
  };

  void poll();

  gateway& services_;
  std::mutex mutex_;
  std::vector<waiting_pull> waiting_;
  actors::share_counts shares_;
  bool is_closed_ = false;
  std::optional<nodes::periodic_thread> thread_;
};

} // namespace touchline::front
