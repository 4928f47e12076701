// Shares a pass over a tenant's entities between threads.
#pragma once

#include <tl/expected.hpp>

#include <algorithm>
#include <future>
#include <mutex>
#include <thread>
#include <vector>

namespace touchline::nodes {

/// Threads of one pass, including the caller's. There is at most one for each core.
inline constexpr std::size_t max_scan_threads = 4;

/// Calls `scan(item, thread)` for each item. `thread` is below `max_scan_threads`, and is 0 on the
/// caller's thread. `scan` returns a `tl::expected<void, Error>`. An error ends the pass, and that
/// of the earliest item is returned.
template <class Items, class Scan>
auto scan_in_parallel(const Items& items, const Scan& scan) {
  constexpr std::size_t min_items_per_thread = 8;
  auto next = items.begin();
  decltype(scan(*next, 0U)) outcome;
  std::size_t taken = 0;
  auto failed_at = items.size();
  std::mutex mutex;
  const auto work = [&](std::size_t thread) {
    for (std::unique_lock guard{mutex}; outcome && next != items.end();) {
      const auto& item = *next++;
      const auto index = taken++;
      guard.unlock();
      auto done = scan(item, thread);
      guard.lock();
      if (!done && index < failed_at) {
        failed_at = index;
        outcome = std::move(done);
      }
    }
  };
  const auto threads = std::min<std::size_t>(
    {max_scan_threads, std::thread::hardware_concurrency(), items.size() / min_items_per_thread});
  std::vector<std::future<void>> others;
  // If no thread can be started, the caller does the work.
  for (std::size_t i = 1; i < threads; ++i)
    others.push_back(std::async(std::launch::async | std::launch::deferred, work, i));
  work(0);
  for (auto& x : others)
    x.get();
  return outcome;
}

} // namespace touchline::nodes
