#include "actors/runtime/partitions/sweep_queue.hpp"

#include "messages/runtime/revision.hpp"
#include "text/counted.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace touchline::actors {

namespace {

/// A command that opens a data directory for a moment should not start a sweep.
constexpr int64_t sweep_delay_ms = 1'000;

} // namespace

sweep_queue::sweep_queue(const partition_scope& scope, commit_queue& commits)
  : scope_{scope},
    commits_{commits},
    started_ms_{scope.time.steady_ms()} {}

sweep_source sweep_queue::source() const {
  return {scope_.store, scope_.kinds, scope_.index, scope_.routes.partitions()};
}

snapshot_sweep* sweep_queue::current() {
  const auto at = std::ranges::find_if(sweeps_, [](auto& x) { return !x.status.is_done; });
  return at == sweeps_.end() ? nullptr : &*at;
}

void sweep_queue::tick() {
  budget_ = max_rebuilds_per_tick;
  if (!has_begun_background_ && scope_.time.steady_ms() - started_ms_ >= sweep_delay_ms
      && has_runtime_0_4(scope_.routes.revisions())) {
    has_begun_background_ = true;
    if (!is_swept(source()))
      sweeps_.emplace_back();
  }
}

rebuild_status sweep_queue::order(const rebuild_request& request, bool is_open) {
  const auto known = std::ranges::find(sweeps_, request.order, &snapshot_sweep::order);
  if (known != sweeps_.end() && request.order != 0)
    return known->status;
  if (sweeps_.size() >= max_sweeps)
    std::erase_if(sweeps_, [](const snapshot_sweep& x) { return x.status.is_done; });
  if (!is_open || !request.may_start || request.order == 0 || sweeps_.size() >= max_sweeps)
    return {.is_known = false};
  // The pass reads the store, which must have the entities that were just created.
  scan_after_ticket_ = commits_.submit_barrier();
  sweeps_.push_front({request.order, request.target});
  return {};
}

bool sweep_queue::take_page(sweep_page& page) {
  const auto sweep = std::ranges::find(sweeps_, page.order, &snapshot_sweep::order);
  if (sweep == sweeps_.end())
    return false;
  sweep->is_scanning = false;
  sweep->is_scanned = page.at_end;
  sweep->after = std::move(page.after);
  ++sweep->pages;
  sweep->found.assign(page.found.begin(), page.found.end());
  if (!page.error.empty())
    sweep->status.add_failure(page.error);
  return true;
}

std::optional<std::string> sweep_queue::take_next(size_t active_entities) {
  auto* sweep = current();
  // Rebuilt entities stay in memory until their snapshots are stored.
  const auto max_active = std::size_t{scope_.options.max_active_entities} * 3 / 2;
  if (!sweep || sweep->found.empty() || sweep->running.size() >= max_parallel_rebuilds
      || budget_ == 0 || active_entities >= max_active)
    return std::nullopt;
  --budget_;
  auto address = std::move(sweep->found.front());
  sweep->found.pop_front();
  return address;
}

bool sweep_queue::begin(const std::string& address, bool is_in_memory) {
  auto& sweep = *current();
  if (is_in_memory && sweep.order == 0)
    return false;
  sweep.running.insert(address);
  return true;
}

void sweep_queue::end(const std::string& address, const std::string& error) {
  for (auto& sweep : sweeps_) {
    if (sweep.running.erase(address) == 0)
      continue;
    if (error.empty())
      ++sweep.status.rebuilt;
    else
      sweep.status.add_failure(error);
  }
}

std::optional<sweep_scan> sweep_queue::advance(bool may_scan) {
  auto* sweep = current();
  if (!sweep || !sweep->found.empty() || sweep->is_scanning)
    return std::nullopt;
  if (sweep->is_scanned) {
    if (sweep->running.empty())
      finish(*sweep);
  } else if (may_scan && commits_.applied() >= scan_after_ticket_) {
    sweep->is_scanning = true;
    return sweep_scan{source(), sweep->order, sweep->target, sweep->after};
  }
  return std::nullopt;
}

void sweep_queue::finish(snapshot_sweep& sweep) {
  auto& status = sweep.status;
  if (sweep.order == 0) {
    status.is_done = true;
    if (status.rebuilt + status.failed > 0)
      spdlog::log(status.failed > 0 ? spdlog::level::warn : spdlog::level::debug,
                  "partition {} has rebuilt {}; {} failed", scope_.index,
                  counted(status.rebuilt, "outdated snapshot"), status.failed);
    if (sweep.pages > 1 && status.failed == 0) {
      storage::write_batch batch;
      put_swept(source(), batch);
      commits_.submit(std::move(batch));
    }
    return;
  }
  if (sweep.last_ticket == 0)
    sweep.last_ticket = commits_.submit_barrier();
  status.is_done = commits_.applied() >= sweep.last_ticket;
}

} // namespace touchline::actors
