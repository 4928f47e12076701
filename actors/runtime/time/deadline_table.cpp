#include "actors/runtime/time/deadline_table.hpp"

#include <algorithm>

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
  const auto added = entries_.emplace(address, entry{deadline_ms, deadline_ms}).first;
  due_.emplace(deadline_ms, added->first);
}

void deadline_table::hold(const std::string& address, int64_t plausible_ms, int64_t earliest_ms) {
  set(address, plausible_ms);
  if (earliest_ms == 0)
    return;
  auto& [key, x] = *entries_.try_emplace(address).first;
  x.held_ms = earliest_ms;
  held_.emplace(earliest_ms, key);
}

void deadline_table::release(int64_t earliest_ms) {
  while (!held_.empty() && held_.begin()->first <= earliest_ms) {
    const auto [held_ms, address] = *held_.begin();
    set(std::string{address}, held_ms);
  }
}

std::optional<entity_alarm> deadline_table::take_due(int64_t now_ms, int64_t pause_ms) {
  if (due_.empty() || due_.begin()->first > now_ms)
    return std::nullopt;
  auto node = due_.extract(due_.begin());
  std::string address{node.value().second};
  auto& x = entries_.at(address);
  node.value().first = x.due_ms = now_ms + pause_ms;
  due_.insert(std::move(node));
  return entity_alarm{std::move(address), x.deadline_ms};
}

std::optional<int64_t> deadline_table::overdue_ms(int64_t now_ms) const {
  if (due_.empty() || due_.begin()->first > now_ms)
    return std::nullopt;
  return now_ms - std::max<int64_t>(due_.begin()->first, 0);
}

} // namespace touchline::actors
