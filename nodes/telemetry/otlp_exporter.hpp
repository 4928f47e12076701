// A bounded buffer in front of an OpenTelemetry collector, and the thread that empties it.
#pragma once

#include "nodes/telemetry/otlp_json.hpp"
#include "nodes/telemetry/otlp_sender.hpp"

#include <caf/telemetry/counter.hpp>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <iterator>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace touchline::nodes {

/// How an exporter is set up.
struct otlp_options {
  std::string endpoint;
  otlp_signal signal;
  /// Names the process in what is sent.
  std::string node;
  /// Items in the buffer. Further ones are dropped.
  size_t max_waiting = 0;
  /// Items in one request.
  size_t max_sent = 0;
  /// Every item is counted in one of these. They must outlive the exporter.
  caf::telemetry::int_counter* sent = nullptr;
  caf::telemetry::int_counter* dropped = nullptr;
};

/// Sends items for which `otlp_json` is defined. A slow collector never blocks `take`.
template <class Item>
class otlp_exporter {
public:
  explicit otlp_exporter(otlp_options options)
    : options_{std::move(options)},
      sender_{options_.endpoint, options_.signal},
      thread_{[this] { run(); }} {}
  otlp_exporter(const otlp_exporter&) = delete;
  otlp_exporter& operator=(const otlp_exporter&) = delete;

  /// Sends the waiting items, and gives up after two seconds.
  ~otlp_exporter() {
    sender_.shut_down();
    {
      const std::scoped_lock guard{mutex_};
      ending_ = true;
    }
    came_.notify_one();
    thread_.join();
  }

  /// Thread safe; returns at once.
  void take(Item x) {
    const std::scoped_lock guard{mutex_};
    if (waiting_.size() == options_.max_waiting) {
      options_.dropped->inc();
      return;
    }
    waiting_.push_back(std::move(x));
    if (waiting_.size() == options_.max_sent)
      came_.notify_one();
  }

private:
  /// The longest wait for a full request.
  static constexpr std::chrono::seconds interval{1};

  void run() {
    std::unique_lock guard{mutex_};
    while (!ending_ || !waiting_.empty()) {
      came_.wait_for(guard, interval,
                     [this] { return ending_ || waiting_.size() >= options_.max_sent; });
      if (waiting_.empty())
        continue;
      const auto count = std::min(waiting_.size(), options_.max_sent);
      const auto end = waiting_.begin() + static_cast<std::ptrdiff_t>(count);
      const std::vector<Item> batch(std::make_move_iterator(waiting_.begin()),
                                    std::make_move_iterator(end));
      waiting_.erase(waiting_.begin(), end);
      guard.unlock();
      const auto accepted
        = sender_.is_over() ? 0 : sender_.send(otlp_json(batch, options_.node), count);
      options_.sent->inc(static_cast<int64_t>(accepted));
      options_.dropped->inc(static_cast<int64_t>(count - accepted));
      guard.lock();
    }
  }

  const otlp_options options_;
  otlp_sender sender_;
  std::mutex mutex_;
  std::condition_variable came_;
  /// Guarded by `mutex_`, as is `ending_`.
  std::vector<Item> waiting_;
  bool ending_ = false;
  std::thread thread_;
};

} // namespace touchline::nodes
