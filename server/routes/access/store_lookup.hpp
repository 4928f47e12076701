// Values that are read from the store, for callers that must not block.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "actors/runtime/time/clock.hpp"
#include "nodes/front/client/worker.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace touchline::front {

/// Keys that one lookup caches, and callers that may wait for it. One more caller gets the last
/// known value, or nothing.
inline constexpr std::size_t max_store_lookups = 4'096;

/// When a read has taken this many milliseconds, new callers do not wait behind it.
inline constexpr int64_t store_lookup_timeout_ms = 2'000;

/// The thread that lookups share.
struct lookup_thread {
  /// When the current read began; 0 while there is none.
  std::atomic<int64_t> reading_since_ms = 0;
  /// Reads that failed, and callers that were not queued.
  std::atomic<uint64_t> failures = 0;
  worker jobs{max_store_lookups};
};

/// Callers that wait for the same key share one read. Thread safe. Close the thread before
/// destroying the lookup.
template <class Value>
class store_lookup {
public:
  /// Returns nothing on failure. Runs on the lookup thread.
  using reader = std::function<std::optional<Value>(const std::string& key)>;
  using callback = std::function<void(const std::optional<Value>&)>;

  /// A value is reused for `cache_ms`, for as long again while it is refreshed, and whenever the
  /// store fails. With 0 nothing is cached: each value is read after it was asked for.
  store_lookup(lookup_thread& thread, const actors::clock& time, int64_t cache_ms, reader read)
    : thread_{thread},
      time_{time},
      cache_ms_{cache_ms},
      read_{std::move(read)} {}

  /// `done` is called at once, or later on the lookup thread.
  void ask(const std::string& key, callback done) {
    std::unique_lock guard{mutex_};
    const auto now = time_.steady_ms();
    const auto* known = cached_.find(key);
    const auto last = known ? std::optional{known->value} : std::nullopt;
    const auto age = known ? now - known->read_ms : 2 * cache_ms_;
    if (!known || age >= cache_ms_) {
      if (waiting_count_ >= max_store_lookups || !schedule(key, now)) {
        ++thread_.failures;
      } else if (age >= 2 * cache_ms_) {
        waiting_[key].push_back(std::move(done));
        ++waiting_count_;
        return;
      }
    }
    guard.unlock();
    done(last);
  }

  /// Drops the cached values for which `is_outdated` is true. A read that is under way is not
  /// cached either.
  template <class Predicate>
  void forget(Predicate is_outdated) {
    const std::lock_guard guard{mutex_};
    ++generation_;
    cached_.erase_if([&is_outdated](const entry& x) { return is_outdated(x.value); });
  }

private:
  struct entry {
    Value value;
    int64_t read_ms = 0;
  };

  /// Makes sure that a read of the key is queued. Called with the mutex held.
  bool schedule(const std::string& key, int64_t now) {
    if (const auto since = thread_.reading_since_ms.load();
        since != 0 && now - since >= store_lookup_timeout_ms)
      return false;
    if (!waiting_.contains(key) && !thread_.jobs.post([this, key] { refresh(key); }))
      return false;
    waiting_.try_emplace(key);
    return true;
  }

  void refresh(const std::string& key) {
    std::unique_lock guard{mutex_};
    const auto callers = std::move(waiting_.extract(key).mapped());
    waiting_count_ -= callers.size();
    const auto generation = generation_;
    guard.unlock();
    const auto began = time_.steady_ms();
    thread_.reading_since_ms = began;
    auto value = read_(key);
    thread_.reading_since_ms = 0;
    guard.lock();
    if (!value)
      ++thread_.failures;
    if (const auto* known = cached_.find(key); known && !value)
      value = known->value;
    if (value && cache_ms_ > 0 && generation == generation_)
      cached_.put(key, {*value, began});
    guard.unlock();
    for (const auto& done : callers)
      done(value);
  }

  lookup_thread& thread_;
  const actors::clock& time_;
  const int64_t cache_ms_;
  const reader read_;
  std::mutex mutex_;
  actors::recent_table<entry> cached_{max_store_lookups};
  /// Keys whose read is queued and has not begun, with their callers.
  std::map<std::string, std::vector<callback>> waiting_;
  std::size_t waiting_count_ = 0;
  /// Counts the calls of `forget`.
  uint64_t generation_ = 0;
};

} // namespace touchline::front
