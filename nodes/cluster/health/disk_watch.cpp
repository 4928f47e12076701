#include "nodes/cluster/health/disk_watch.hpp"

#include "storage/writer.hpp"

#include <algorithm>

namespace touchline::cluster {

void disk_watch::look(int64_t now_ms, const storage::writer_statistics& x) {
  constexpr int64_t interval_ms = 2'000;
  constexpr uint64_t ms_us = 1'000;
  if (now_ms - measured_ms_ >= interval_ms) {
    auto calls = x.disk_calls - calls_;
    mean_ms_ = calls == 0 ? 0 : static_cast<uint32_t>((x.disk_us - busy_us_) / calls / ms_us);
    calls_ = x.disk_calls;
    busy_us_ = x.disk_us;
    measured_ms_ = now_ms;
  }
  write_ms_ = std::max(mean_ms_, static_cast<uint32_t>(x.waiting_us / ms_us));
}

bool disk_watch::gives_way(int64_t now_ms, const std::vector<uint32_t>& others_ms) {
  constexpr int64_t rest_ms = 10'000;
  auto is_slower = [this](uint32_t other_ms) {
    return write_ms_ >= slow_write_ratio * std::max(other_ms, uint32_t{1});
  };
  if (write_ms_ >= slow_write_ms && std::ranges::any_of(others_ms, is_slower)) {
    gives_way_until_ms_ = now_ms + rest_ms;
    slow_ms_ = write_ms_;
  }
  return now_ms < gives_way_until_ms_;
}

} // namespace touchline::cluster
