#include "nodes/cluster/replicas/parts/log_shrinker.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

bool log_shrinker::request(uint64_t end, int64_t now_ms) {
  if (request_)
    return false;
  request_ = open_request{end, now_ms, false};
  return true;
}

shrink_step log_shrinker::next_step(log_extent& log, uint64_t applied, const follower_needs& needs,
                                    bool is_installing, int64_t now_ms) {
  // A member that is away, or whose progress is unknown, may need any of the entries.
  const auto may_cut
    = !is_installing && needs.offered == 0 && needs.are_all_connected && !needs.is_progress_unknown;
  if (!may_cut)
    log.restart_ageing(now_ms);
  auto old_end = log.end_of_old_entries(now_ms);
  shrink_step step;
  if (request_) {
    const auto wait_ms
      = applied + 1 >= request_->end ? options_.shrink_wait_ms : max_request_wait_ms;
    step.is_requested = request_->is_under_way = now_ms - request_->since_ms >= wait_ms;
    if (step.is_requested && may_cut)
      old_end = std::max(old_end, request_->end);
  }
  if (const auto from = log.first_recent(applied, needs.wanted, old_end, partitions_)) {
    const auto has_all = [applied](uint64_t index) { return index >= applied; };
    const auto is_last = old_end > applied && std::ranges::all_of(needs.wanted, has_all);
    step.cut = log_cut{*from, is_last ? further_cuts::none : further_cuts::one};
  }
  return step;
}

bool log_shrinker::note_cleaned() {
  is_cleaning_ = false;
  if (!request_ || !request_->is_under_way)
    return false;
  request_.reset();
  return true;
}

bool log_shrinker::abandon() {
  is_cleaning_ = false;
  return std::exchange(request_, std::nullopt).has_value();
}

} // namespace touchline::cluster
