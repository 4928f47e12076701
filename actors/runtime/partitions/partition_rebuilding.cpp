// The part of a partition that rebuilds states from their events: outdated ones in the background,
// and those that an operator names.
#include "actors/runtime/partitions/partition_actor.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/revision.hpp"
#include "text/counted.hpp"

#include <caf/send.hpp>

#include <spdlog/spdlog.h>

#include <algorithm>

namespace touchline::actors {

namespace {

/// A command that opens a data directory for a moment should not start a sweep.
constexpr int64_t sweep_delay_ms = 1'000;

} // namespace

sweep_source partition_actor::sweep_from() const {
  return {*environment_.entities->store, *environment_.entities->kinds, index_,
          environment_.routes->partitions()};
}

void partition_actor::tick_sweeps() {
  rebuild_budget_ = max_rebuilds_per_tick;
  if (!has_begun_sweep_ && now_ms() - started_ms_ >= sweep_delay_ms
      && has_runtime_0_4(environment_.routes->revisions())) {
    has_begun_sweep_ = true;
    if (!is_swept(sweep_from()))
      sweeps_.emplace_back();
  }
  continue_sweeps(true);
}

rebuild_status partition_actor::order_rebuild(const rebuild_request& request) {
  auto known = std::ranges::find(sweeps_, request.order, &snapshot_sweep::order);
  if (known != sweeps_.end() && request.order != 0)
    return known->status;
  if (sweeps_.size() >= max_sweeps)
    std::erase_if(sweeps_, [](const snapshot_sweep& x) { return x.status.is_done; });
  if (!open_ || !request.may_start || request.order == 0 || sweeps_.size() >= max_sweeps)
    return {.is_known = false};
  // The pass reads the store, which must have the entities that were just created.
  submit({});
  sweeps_.push_front({request.order, request.target});
  scan_after_ticket_ = last_ticket_;
  return {};
}

/// An operator's orders come first. A scan starts only at a tick, which limits its cost.
void partition_actor::continue_sweeps(bool may_scan) {
  const auto at = std::ranges::find_if(sweeps_, [](auto& x) { return !x.status.is_done; });
  if (failed_ || at == sweeps_.end())
    return;
  auto& sweep = *at;
  // Rebuilt entities stay in memory until their snapshots are stored.
  const auto max_slots = std::size_t{options_.max_active_entities} * 3 / 2;
  while (!sweep.found.empty() && sweep.running.size() < max_parallel_rebuilds && rebuild_budget_ > 0
         && slots_.size() < max_slots) {
    --rebuild_budget_;
    const auto address = std::move(sweep.found.front());
    sweep.found.pop_front();
    start_rebuild(sweep, address);
  }
  if (!sweep.found.empty() || sweep.is_scanning)
    return;
  if (sweep.is_scanned) {
    if (sweep.running.empty())
      end_sweep(sweep);
  } else if (may_scan && applied_ticket_ >= scan_after_ticket_) {
    sweep.is_scanning = true;
    run_in_background(
      [self = caf::actor{this}, from = sweep_from(), order = sweep.order, target = sweep.target,
       after = sweep.after] { caf::anon_send(self, read_sweep_page(from, order, target, after)); });
  }
}

void partition_actor::take_sweep_page(sweep_page& page) {
  const auto sweep = std::ranges::find(sweeps_, page.order, &snapshot_sweep::order);
  if (sweep == sweeps_.end())
    return;
  sweep->is_scanning = false;
  sweep->is_scanned = page.at_end;
  sweep->after = std::move(page.after);
  ++sweep->pages;
  sweep->found.assign(page.found.begin(), page.found.end());
  if (!page.error.empty())
    sweep->status.add_failure(page.error);
  continue_sweeps(false);
}

void partition_actor::start_rebuild(snapshot_sweep& sweep, const std::string& address) {
  if (auto blocked = why_blocked(options_, address))
    return sweep.status.add_failure(*blocked);
  if ((redaction_ && redaction_->rewrite.address == address)
      || find_lock(locks_, policy().tenant_of(address)))
    return sweep.status.add_failure(address + " is being erased or loaded. Try again later.");
  auto* x = find_slot(address);
  // It was rebuilt when it was loaded.
  if (x && sweep.order == 0)
    return;
  sweep.running.insert(address);
  if (!x) {
    x = &activate(address, *environment_.entities->kinds->find(kind_of(address)), true);
    expire(*x);
    return;
  }
  x->must_rebuild = true;
  if (x->state != slot_state::running)
    return;
  // It handles the messages that it already has, and is then started again.
  x->state = slot_state::passivating;
  send(x->actor, passivate_request{});
}

void partition_actor::end_rebuild(const std::string& address, const std::string& error) {
  for (auto& sweep : sweeps_) {
    if (sweep.running.erase(address) == 0)
      continue;
    if (error.empty())
      ++sweep.status.rebuilt;
    else
      sweep.status.add_failure(error);
  }
  continue_sweeps(false);
}

void partition_actor::end_sweep(snapshot_sweep& sweep) {
  auto& status = sweep.status;
  if (sweep.order == 0) {
    status.is_done = true;
    if (status.rebuilt + status.failed > 0)
      spdlog::log(status.failed > 0 ? spdlog::level::warn : spdlog::level::debug,
                  "partition {} has rebuilt {}; {} failed", index_,
                  counted(status.rebuilt, "outdated snapshot"), status.failed);
    if (sweep.pages > 1 && status.failed == 0) {
      storage::write_batch batch;
      put_swept(sweep_from(), batch);
      submit(std::move(batch));
    }
    return;
  }
  if (sweep.last_ticket == 0) {
    submit({});
    sweep.last_ticket = last_ticket_;
  }
  status.is_done = applied_ticket_ >= sweep.last_ticket;
}

} // namespace touchline::actors
