// The threads of one effect. Each effect has its own, so a slow one delays no other.
#pragma once

#include "actors/runtime/effects/effect_executor.hpp"

#include <chrono>
#include <memory>
#include <optional>

namespace touchline::nodes {

/// Starts a thread whenever all are busy, so the dispatcher's limit on attempts is also the limit
/// on threads. The caller must not use it from two threads at once.
class effect_threads {
public:
  effect_threads();
  effect_threads(const effect_threads&) = delete;
  effect_threads& operator=(const effect_threads&) = delete;

  /// Abandons the attempts that are still running. Their `done` is destroyed without being called.
  ~effect_threads();

  /// Must not be called after `request_stop`.
  void start(actors::effect_job job);

  /// Asks all attempts to stop.
  void request_stop();

  /// Waits until no attempt is running, or until the deadline. Returns how many are left.
  size_t wait(std::optional<std::chrono::steady_clock::time_point> deadline);

private:
  struct pool;
  /// Shared with the threads, because an abandoned one outlives this object.
  std::shared_ptr<pool> pool_;
};

} // namespace touchline::nodes
