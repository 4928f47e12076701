#include "nodes/front/subscriptions/waiting_pulls.hpp"

#include "nodes/front/subscriptions/subscription_requests.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>
#include <utility>

namespace touchline::front {

namespace {

constexpr std::chrono::milliseconds pull_poll_interval{200};

} // namespace

void waiting_pulls::add(const actors::share_key& share, std::string feed, uint64_t position,
                        int64_t until_ms, std::function<void()> resume) {
  std::unique_lock guard{mutex_};
  if (is_closed_ || !shares_.has_room(share, max_waiting_pulls)) {
    guard.unlock();
    return resume();
  }
  shares_.add(share);
  waiting_.push_back({share, std::move(feed), position, until_ms, std::move(resume)});
  if (!thread_)
    thread_.emplace(pull_poll_interval, [this] { poll(); });
}

void waiting_pulls::close() {
  std::unique_lock guard{mutex_};
  is_closed_ = true;
  const auto all = std::exchange(waiting_, {});
  guard.unlock();
  thread_.reset();
  for (const auto& x : all)
    x.resume();
}

size_t waiting_pulls::size() {
  const std::lock_guard guard{mutex_};
  return waiting_.size();
}

void waiting_pulls::poll() {
  std::map<std::string, uint64_t> lengths;
  std::unique_lock guard{mutex_};
  for (const auto& x : waiting_)
    lengths.try_emplace(x.feed);
  guard.unlock();
  for (auto& [feed, length] : lengths)
    if (const auto end = services_.is_draining ? nodes::feed_end{} : feed_end_of(services_, feed))
      length = end->length;
  const auto now_ms = services_.time.steady_ms();
  guard.lock();
  const auto first = std::stable_partition(waiting_.begin(), waiting_.end(), [&](const auto& x) {
    return lengths[x.feed] <= x.position && now_ms < x.until_ms && !services_.is_draining;
  });
  const std::vector<waiting_pull> due{std::make_move_iterator(first),
                                      std::make_move_iterator(waiting_.end())};
  waiting_.erase(first, waiting_.end());
  for (const auto& x : due)
    shares_.remove(x.share);
  guard.unlock();
  for (const auto& x : due)
    x.resume();
}

} // namespace touchline::front
