// The part of `view_index` that gains slots and gives them up.
#include "nodes/views/view_index.hpp"

namespace touchline::nodes {

view_slots view_index::held() {
  const lock guard{mutex_};
  return held_;
}

void view_index::hold(const view_slots& slots) {
  const lock guard{mutex_};
  const auto gained = slots & ~held_;
  const auto lost = held_ & ~slots;
  if ((gained | lost).none())
    return;
  ++generation_;
  for (uint32_t i = 0; i < view_slot_count; ++i)
    if (gained[i] || lost[i])
      changed_in_.at(i) = generation_;
  store_slots(slots);
  // An entity that is being read must not be stored under the old slots.
  begin_epoch();
  scans_begun_ += gained.any() ? 1U : 0U;
  for (auto* x : order_) {
    const auto own = x->stored.slots();
    if ((lost & own).any())
      begin_sweep(*x);
    if ((gained & own).none()) {
      store_view(*x);
      continue;
    }
    x->is_building = !x->stored.is_on_demand();
    begin_scan(*x, scan_need::required);
  }
}

void view_index::begin_sweep(kept_view& x) const {
  x.unswept_entities = holds_all_ ? key_range{} : x.stored.entities();
  x.unswept_marks = holds_all_ ? key_range{} : x.stored.marks();
}

/// Removes what the next entities or marks have stored in slots that are not held. False if the
/// sweep is over.
bool view_index::sweep_page(kept_view& x) {
  const bool is_at_marks = x.unswept_entities.to.empty();
  auto& range = is_at_marks ? x.unswept_marks : x.unswept_entities;
  if (range.to.empty())
    return false;
  std::vector<std::string> keys;
  table_->scan(range, [&keys](std::string_view key, std::string_view) {
    keys.emplace_back(key);
    return keys.size() < stream_end_page;
  });
  for (const auto& key : keys) {
    const auto address = is_at_marks ? x.stored.address_in(key) : x.stored.entity_in(key);
    if (holds(x, address))
      continue;
    if (is_at_marks)
      table_->set(key, std::nullopt);
    else
      x.stored.replace(*table_, address, 0, std::nullopt);
  }
  if (keys.empty())
    range = {};
  else
    range.start_after(keys.back());
  return true;
}

} // namespace touchline::nodes
