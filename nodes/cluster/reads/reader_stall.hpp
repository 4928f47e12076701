// Tells gateways that a slow handler holds up the node's replica reader.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace touchline::cluster {

/// Thread safe.
class reader_stall {
public:
  using listener = std::function<void()>;

  bool is_stalled() const { return is_stalled_; }

  /// `on_stall` is called at every `set(true)` for as long as it exists. It must not block.
  void listen(const std::shared_ptr<const listener>& on_stall) {
    const std::lock_guard lock{mutex_};
    std::erase_if(listeners_, [](const auto& x) { return x.expired(); });
    listeners_.emplace_back(on_stall);
  }

  void set(bool is_stalled) {
    is_stalled_ = is_stalled;
    if (!is_stalled)
      return;
    const std::lock_guard lock{mutex_};
    for (const auto& x : listeners_)
      if (const auto on_stall = x.lock())
        (*on_stall)();
  }

private:
  std::atomic<bool> is_stalled_ = false;
  std::mutex mutex_;
  std::vector<std::weak_ptr<const listener>> listeners_;
};

} // namespace touchline::cluster
