// How busy each entity was in the last second. Counting is always on, and nothing visits the
// entities when an interval ends: a meter notices that at its next message or reading.
#pragma once

#include <chrono>
#include <cstdint>

namespace touchline::actors {

/// The interval that a partition's meters are counting in.
class load_interval {
public:
  static constexpr int64_t shortest_ms = 1'000;

  explicit load_interval(int64_t now_ms = 0) : began_ms_{now_ms} {}

  /// Begins the next interval, if this one is long enough.
  void advance(int64_t now_ms) {
    if (now_ms - began_ms_ < shortest_ms)
      return;
    last_length_ms_ = now_ms - began_ms_;
    began_ms_ = now_ms;
    ++number_;
  }

  /// Counts from 1.
  uint64_t number() const noexcept { return number_; }

  /// Of the interval before this one.
  double last_seconds() const noexcept {
    return std::chrono::duration<double>{std::chrono::milliseconds{last_length_ms_}}.count();
  }

private:
  uint64_t number_ = 1;
  int64_t began_ms_;
  int64_t last_length_ms_ = shortest_ms;
};

struct load_rates {
  double messages_per_second = 0;
  double handler_ms_per_second = 0;
};

/// The messages of one entity in the last two intervals in which it had any.
class load_meter {
public:
  void add(const load_interval& now, std::chrono::nanoseconds handler_time) {
    if (newest_.interval != now.number()) {
      earlier_ = newest_;
      newest_ = {now.number()};
    }
    ++newest_.messages;
    newest_.handler_time += handler_time;
  }

  /// In the last full interval.
  load_rates rates(const load_interval& now) const {
    const auto& last = newest_.interval == now.number() ? earlier_ : newest_;
    if (last.interval + 1 != now.number())
      return {};
    const std::chrono::duration<double, std::milli> busy = last.handler_time;
    return {static_cast<double>(last.messages) / now.last_seconds(),
            busy.count() / now.last_seconds()};
  }

private:
  struct counts {
    uint64_t interval = 0;
    uint64_t messages = 0;
    std::chrono::nanoseconds handler_time = {};
  };

  counts newest_;
  counts earlier_;
};

/// The work of a partition's entities, in the unit by which leaders are balanced (ADR 151).
class load_total {
public:
  /// What a message is assumed to cost outside its handler, and so the unit of load.
  static constexpr std::chrono::microseconds unit{100};

  void add(std::chrono::nanoseconds handler_time) { work_ += unit + handler_time; }

  /// The whole units since the last call.
  int64_t take() {
    const auto units = work_ / unit;
    work_ %= unit;
    return units;
  }

private:
  std::chrono::nanoseconds work_ = {};
};

} // namespace touchline::actors
