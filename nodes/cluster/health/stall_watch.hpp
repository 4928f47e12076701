// Notices that nothing moves in a node any more. Who reads a store whose disk hangs waits, and with
// him the threads that all actors share: nobody of them could tell.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <thread>

namespace touchline::cluster {

/// A node whose main actor has done nothing for so long stands still.
inline constexpr int64_t stall_patience_ms = 2'000;

/// Looks on a thread of its own, which touches neither actors nor the store.
class stall_watch {
public:
  /// `waiting_ms`: how long the disk has been written to by now; 0 when it is not. Thread safe.
  /// `tell` is called on the thread of the watch when a stall begins and ends.
  stall_watch(std::function<uint64_t()> waiting_ms, std::function<void(bool)> tell);
  stall_watch(const stall_watch&) = delete;
  stall_watch& operator=(const stall_watch&) = delete;
  ~stall_watch();

  /// Called again and again by what has to move.
  void beat();

  bool is_stalled() const { return stalled_; }

private:
  void run();
  void look(int64_t now_ms);

  const std::function<uint64_t()> waiting_ms_;
  const std::function<void(bool)> tell_;
  std::atomic<int64_t> beat_ms_;
  std::atomic<bool> stalled_ = false;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool stopping_ = false;
  std::thread thread_;
};

} // namespace touchline::cluster
