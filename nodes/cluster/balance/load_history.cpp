#include "nodes/cluster/balance/load_history.hpp"

#include "nodes/cluster/balance/load_moves.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace touchline::cluster {

std::vector<uint32_t> load_history::note_map(const ClusterMap& map, int64_t now_ms,
                                             int64_t time_ms) {
  tracked_.resize(static_cast<size_t>(map.placement_size()));
  std::vector<uint32_t> moved;
  for (uint32_t i = 0; i < tracked_.size(); ++i) {
    auto& partition = tracked_[i];
    const auto* move = load_move_of(map, i);
    if (!move) {
      partition.rests_until_ms = 0;
    } else if (partition.moved_in_version != move->map_version()) {
      partition.moved_in_version = move->map_version();
      // A wrong clock can shorten the rest, but not extend it.
      const auto age_ms = std::clamp<int64_t>(time_ms - move->time_ms(), 0, load_move_rest_ms);
      partition.rests_until_ms = now_ms + load_move_rest_ms - age_ms;
      moved.push_back(i);
    }
  }
  restart(now_ms);
  return moved;
}

void load_history::restart(int64_t now_ms) {
  samples_.clear();
  for (auto& partition : tracked_)
    partition.reporter = 0;
  begin_sample(now_ms);
}

void load_history::begin_sample(int64_t now_ms) {
  current_ = {};
  current_.partitions.resize(tracked_.size());
  unfit_.clear();
  began_ms_ = now_ms;
}

void load_history::hear(uint32_t node, const LoadReport& report) {
  current_.fit.insert(node);
  if (report.is_unfit())
    unfit_.insert(node);
  unfit_.insert(report.behind().begin(), report.behind().end());
  if (report.lacks_space())
    current_.lacking_space.insert(node);
  for (const auto& x : report.partition()) {
    if (x.partition() >= tracked_.size())
      continue;
    auto& last = tracked_[x.partition()];
    auto& sum = current_.partitions[x.partition()];
    // Each node has its own totals, which start again when it does.
    if (last.reporter == node && x.load() >= last.load && x.records() >= last.records) {
      sum.load += static_cast<double>(x.load() - last.load);
      sum.records += static_cast<double>(x.records() - last.records);
    }
    sum.leader = node;
    sum.is_settled = sum.is_settled && x.is_settled();
    last.reporter = node;
    last.load = x.load();
    last.records = x.records();
  }
}

bool load_history::advance(int64_t now_ms) {
  if (now_ms - began_ms_ < load_sample_ms)
    return false;
  if (std::ranges::contains(current_.partitions, 0U, &partition_sample::leader)) {
    restart(now_ms);
    return false;
  }
  const std::chrono::duration<double> length = std::chrono::milliseconds{now_ms - began_ms_};
  for (auto& partition : current_.partitions) {
    partition.load /= length.count();
    partition.records /= length.count();
  }
  std::erase_if(current_.fit, [this](uint32_t node) { return unfit_.contains(node); });
  if (samples_.size() == load_sample_count)
    samples_.pop_front();
  samples_.push_back(std::move(current_));
  begin_sample(now_ms);
  return samples_.size() == load_sample_count;
}

std::set<uint32_t> load_history::resting(int64_t now_ms) const {
  std::set<uint32_t> out;
  for (uint32_t i = 0; i < tracked_.size(); ++i)
    if (now_ms < tracked_[i].rests_until_ms)
      out.insert(i);
  return out;
}

} // namespace touchline::cluster
