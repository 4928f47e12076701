#include "actors/runtime/time/deadline_table.hpp"

namespace touchline::actors {

void stored_deadline::put(const std::string& address, storage::write_batch& batch) const {
  const auto time_ms = deadline_ms > 0 ? static_cast<uint64_t>(deadline_ms) : 0;
  if (const auto value = time_ms | (has_effects ? effects_bit : 0); value != 0)
    batch.set_deadline(address, value);
  else
    batch.clear_deadline(address);
}

void deadline_table::set(const std::string& address, int64_t deadline_ms) {
  if (auto at = entries_.find(address); at != entries_.end()) {
    due_.erase({at->second.due_ms, address});
    held_.erase({at->second.held_ms, address});
    entries_.erase(at);
  }
  if (deadline_ms == 0)
    return;
  entries_.emplace(address, entry{deadline_ms, deadline_ms});
  due_.emplace(deadline_ms, address);
}

void deadline_table::hold(const std::string& address, int64_t plausible_ms, int64_t earliest_ms) {
  set(address, plausible_ms);
  if (earliest_ms == 0)
    return;
  entries_[address].held_ms = earliest_ms;
  held_.emplace(earliest_ms, address);
}

void deadline_table::release(int64_t earliest_ms) {
  while (!held_.empty() && held_.begin()->first <= earliest_ms) {
    const auto [held_ms, address] = *held_.begin();
    set(address, held_ms);
  }
}

std::optional<entity_alarm> deadline_table::take_due(int64_t now_ms, int64_t pause_ms) {
  if (due_.empty() || due_.begin()->first > now_ms)
    return std::nullopt;
  auto address = std::move(due_.extract(due_.begin()).value().second);
  auto& x = entries_.at(address);
  x.due_ms = now_ms + pause_ms;
  due_.emplace(x.due_ms, address);
  return entity_alarm{std::move(address), x.deadline_ms};
}

} // namespace touchline::actors
