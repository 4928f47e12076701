#include "nodes/cluster/health/disk_watch.hpp"

#include "storage/writer.hpp"

#include <algorithm>

namespace touchline::cluster {

namespace {

/// How long a slow write makes a node give way.
constexpr int64_t giving_way_ms = 10'000;

/// How long a node reports it. Nodes measure at different moments, so this is longer: otherwise the
/// last one to forget a slow spell that all had would take itself for the slow one.
constexpr int64_t reporting_ms = 15'000;

} // namespace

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
  samples_.push_back({now_ms, std::max(mean_ms_, static_cast<uint32_t>(x.waiting_us / ms_us))});
  while (now_ms - samples_.front().time_ms > reporting_ms)
    samples_.pop_front();
}

uint32_t disk_watch::write_ms() const {
  return samples_.empty() ? 0 : std::ranges::max(samples_, {}, &sample::write_ms).write_ms;
}

bool disk_watch::gives_way(int64_t now_ms, const std::vector<uint32_t>& others_ms) {
  slow_ms_ = 0;
  for (const auto& x : samples_)
    if (const auto age_ms = now_ms - x.time_ms;
        age_ms >= slow_write_delay_ms && age_ms < giving_way_ms)
      slow_ms_ = std::max(slow_ms_, x.write_ms);
  return slow_ms_ >= slow_write_ms && std::ranges::any_of(others_ms, [this](uint32_t other_ms) {
           return slow_ms_ >= slow_write_ratio * std::max(other_ms, uint32_t{1});
         });
}

} // namespace touchline::cluster
