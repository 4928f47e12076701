// Keeps the batches of a log follower small on a slow link. A batch that misses its timeout is
// still transmitted, so asking for it again and again would fill the link and never succeed.
#pragma once

#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/cluster/reads/log_follower.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace touchline::cluster {

/// A `tail_function` that lowers the limit of its queries. It starts with one record, and asks for
/// more while batches arrive quickly. For `log_follower::catch_up`, which reads on in any case.
class paced_tail {
public:
  /// `time` must outlive it.
  explicit paced_tail(tail_function tail, const actors::clock& time = actors::system_clock())
    : tail_{std::move(tail)},
      time_{&time} {}

  tl::expected<TailBatch, refusal> operator()(TailQuery query) {
    const auto finds_ends = query.cursor().empty();
    query.set_limit(std::min(query.limit(), limit_));
    const auto began_ms = time_->steady_ms();
    auto out = tail_(query);
    const auto now_ms = time_->steady_ms();
    const auto took_ms = now_ms - began_ms;
    if (finds_ends) {
      round_trip_ms_ = took_ms;
    } else if (took_ms > slow_batch_ms) {
      limit_ = std::max(limit_ / slow_batch_divisor, 1U);
      grows_from_ms_ = now_ms + growth_pause_ms;
    } else if (took_ms < (2 * round_trip_ms_) + quick_batch_ms && now_ms >= grows_from_ms_ && out
               && !out->record().empty()) {
      limit_ = std::min(2 * limit_, max_tail);
    }
    return out;
  }

private:
  /// Besides the round trips.
  static constexpr int64_t quick_batch_ms = 100;
  /// Half the time for which a node waits for the others.
  static constexpr int64_t slow_batch_ms = 2'500;
  static constexpr uint32_t slow_batch_divisor = 8;
  static constexpr int64_t growth_pause_ms = 10'000;

  tail_function tail_;
  const actors::clock* time_;
  uint32_t limit_ = 1;
  int64_t round_trip_ms_ = 0;
  int64_t grows_from_ms_ = 0;
};

} // namespace touchline::cluster
