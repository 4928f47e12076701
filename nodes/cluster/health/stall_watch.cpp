#include "nodes/cluster/health/stall_watch.hpp"

#include "actors/runtime/time/clock.hpp"

#include <spdlog/spdlog.h>

#include <chrono>
#include <utility>

namespace touchline::cluster {

stall_watch::stall_watch(std::function<uint64_t()> waiting_ms, std::function<void(bool)> tell)
  : waiting_ms_{std::move(waiting_ms)},
    tell_{std::move(tell)},
    beat_ms_{actors::system_clock().steady_ms()},
    thread_{[this] { run(); }} {}

stall_watch::~stall_watch() {
  {
    std::lock_guard guard{mutex_};
    stopping_ = true;
  }
  changed_.notify_all();
  thread_.join();
}

void stall_watch::beat() {
  beat_ms_ = actors::system_clock().steady_ms();
}

void stall_watch::run() {
  constexpr std::chrono::milliseconds interval{250};
  auto looked_ms = actors::system_clock().steady_ms();
  std::unique_lock guard{mutex_};
  while (!changed_.wait_for(guard, interval, [this] { return stopping_; })) {
    auto now = actors::system_clock().steady_ms();
    // Then the whole process stood still, and this thread with it.
    if (now - looked_ms > 4 * interval.count())
      beat_ms_ = now;
    looked_ms = now;
    look(now);
  }
}

void stall_watch::look(int64_t now_ms) {
  auto still = now_ms - beat_ms_ > stall_patience_ms;
  if (stalled_.exchange(still) == still)
    return;
  // Before the log, which may be on the disk that hangs.
  tell_(still);
  if (!still) {
    spdlog::info("this node is no longer stalled");
    return;
  }
  constexpr uint64_t second_ms = 1'000;
  auto waiting = waiting_ms_();
  spdlog::error("this node has stalled: {}",
                waiting >= second_ms
                  ? "its disk has not responded for " + std::to_string(waiting / second_ms) + " s"
                  : std::string{"its disk is not responding, or its CPUs are overloaded"});
}

} // namespace touchline::cluster
