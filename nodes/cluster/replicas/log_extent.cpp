#include "nodes/cluster/replicas/log_extent.hpp"

#include <algorithm>
#include <cassert>

namespace touchline::cluster {

void log_extent::reset(uint64_t first, const std::vector<uint32_t>& entry_bytes) {
  first_ = first;
  entry_bytes_.assign(entry_bytes.begin(), entry_bytes.end());
  bytes_ = bytes_from(first);
}

size_t log_extent::bytes_from(uint64_t index) const {
  size_t bytes = 0;
  for (auto i = std::max(index, first_) - first_; i < entry_bytes_.size(); ++i)
    bytes += entry_bytes_[static_cast<size_t>(i)];
  return bytes;
}

void log_extent::append(uint64_t index, size_t bytes) {
  // A log without entries begins wherever the next one is: behind a snapshot, for one.
  if (entry_bytes_.empty())
    first_ = index;
  assert(index == end());
  entry_bytes_.push_back(static_cast<uint32_t>(bytes));
  bytes_ += bytes;
}

void log_extent::truncate(uint64_t index) {
  while (!entry_bytes_.empty() && end() > index) {
    bytes_ -= entry_bytes_.back();
    entry_bytes_.pop_back();
  }
}

void log_extent::cut(uint64_t index) {
  assert(first_ <= index && index <= end());
  for (; first_ < index; ++first_) {
    bytes_ -= entry_bytes_.front();
    entry_bytes_.pop_front();
  }
  assert(bytes_ == bytes_from(first_));
}

uint64_t log_extent::first_of_trailing_bytes(uint64_t applied, size_t max_bytes) const {
  auto from = std::min(applied + 1, end());
  for (size_t bytes = 0; from > first_; --from) {
    bytes += entry_bytes_[from - 1 - first_];
    if (bytes > max_bytes)
      break;
  }
  return from;
}

std::optional<uint64_t> log_extent::first_kept(uint64_t applied,
                                               const std::vector<uint64_t>& wanted,
                                               uint64_t offered, bool at_once,
                                               uint64_t expiring) const {
  if (applied < first_)
    return std::nullopt;
  const auto is_due
    = at_once || applied - first_ + 1 > options_.max_log_entries || bytes_ > options_.max_log_bytes;
  if (!is_due && expiring < first_)
    return std::nullopt;
  auto last_of = [applied](uint64_t entries) { return applied - std::min(applied, entries) + 1; };
  // Even a cut before the offered snapshot would replace it with a newer one, and a repeated offer
  // would then make the follower copy everything again.
  if (offered > 0 && offered >= last_of(options_.max_offered_entries)
      && bytes_from(offered) <= options_.max_offered_log_bytes)
    return std::nullopt;
  auto from = last_of(std::min(options_.trailing_entries, options_.max_kept_entries));
  if (expiring >= first_) {
    const auto early = std::min(
      expiring + 1, std::max(from, first_of_trailing_bytes(applied, options_.trailing_bytes)));
    from = is_due ? std::max(from, early) : early;
  }
  auto least = std::max(first_, last_of(options_.max_kept_entries));
  for (auto index : wanted)
    if (index < from && index >= least && bytes_from(index) <= options_.max_kept_log_bytes)
      from = index;
  // By bytes the trailing entries may be too many as well.
  while (from <= applied && bytes_from(from) > options_.max_kept_log_bytes)
    from += (applied - from) / 2 + 1;
  // Little is not worth a transaction.
  if (from <= first_ + (at_once || expiring >= first_ ? 0 : options_.trailing_entries / 4))
    return std::nullopt;
  return from;
}

uint64_t log_extent::end_of_old_entries(int64_t now_ms) {
  if (last_growth_.end != end())
    last_growth_ = {end(), now_ms};
  if (now_ms - last_growth_.time_ms >= options_.idle_log_ms)
    old_end_ = end();
  if (now_ms - ageing_.time_ms >= options_.log_age_ms) {
    old_end_ = std::max(old_end_, ageing_.end);
    ageing_ = {end(), now_ms};
  }
  return old_end_;
}

void log_extent::restart_ageing(int64_t now_ms) {
  last_growth_ = ageing_ = {end(), now_ms};
  old_end_ = 0;
}

std::optional<uint64_t> log_extent::first_recent(uint64_t applied,
                                                 const std::vector<uint64_t>& wanted,
                                                 uint64_t old_end, uint32_t partitions) const {
  const auto kept_bytes = std::max(options_.old_log_bytes / partitions, options_.min_old_log_bytes);
  // Little is not worth two transactions.
  const auto least_gain = kept_bytes / 2;
  if (old_end <= first_ || applied <= first_ || bytes_ < kept_bytes + least_gain)
    return std::nullopt;
  // Readers of live events find the end of the log by its last entry.
  auto from = std::min({old_end, applied, first_of_trailing_bytes(applied, kept_bytes)});
  for (const auto index : wanted)
    from = std::min(from, index);
  if (bytes_ - bytes_from(from) < least_gain)
    return std::nullopt;
  return from;
}

} // namespace touchline::cluster
