#include "nodes/views/row_table.hpp"

#include <algorithm>

namespace touchline::nodes {

namespace {

std::size_t memory_of_change(const row_changes::value_type& x) {
  constexpr std::size_t node_bytes = 144;
  return node_bytes + x.first.size() + (x.second.value ? x.second.value->size() : 0);
}

/// Visits the rows that `scan_below` finds, with `changes` applied. False if the visitor stopped
/// it.
template <class Scan>
bool scan_with_changes(const row_changes& changes, const key_range& range, const row_visitor& visit,
                       const Scan& scan_below) {
  auto next = changes.lower_bound(range.from);
  const auto visit_before = [&](std::string_view end) {
    for (; next != changes.end() && next->first < end; ++next)
      if (next->second.value && !visit(next->first, *next->second.value))
        return false;
    return true;
  };
  const auto visit_row = [&](std::string_view key, std::string_view value) {
    if (!visit_before(key))
      return false;
    return (next != changes.end() && next->first == key) || visit(key, value);
  };
  return scan_below(std::cref(visit_row)) && visit_before(range.to);
}

} // namespace

std::optional<std::string> row_table::find(const std::string& key) {
  for (const auto* changes : {&recent_, &saving_})
    if (const auto at = changes->find(key); at != changes->end())
      return at->second.value;
  std::optional<std::string> out;
  blocks_.scan({key, key + '\0'}, [&out](std::string_view, std::string_view value) {
    out = value;
    return false;
  });
  return out;
}

void row_table::scan(const key_range& range, const row_visitor& visit) {
  scan_with_changes(recent_, range, visit, [&](const row_visitor& older) {
    return scan_with_changes(saving_, range, older,
                             [&](const row_visitor& saved) { return blocks_.scan(range, saved); });
  });
}

uint64_t row_table::count(const key_range& range) {
  if (range.from >= range.to)
    return 0;
  auto sum = blocks_.count(range);
  for (const auto* changes : {&saving_, &recent_})
    for (auto at = changes->lower_bound(range.from); at != changes->end() && at->first < range.to;
         ++at)
      sum = sum + (at->second.value ? 1 : 0) - (at->second.existed ? 1 : 0);
  return sum;
}

void row_table::change(std::string key, row_change to) {
  const auto [at, is_new] = recent_.try_emplace(std::move(key), row_change{{}, to.existed});
  if (!is_new)
    recent_bytes_ -= memory_of_change(*at);
  at->second.value = std::move(to.value);
  if (at->second.value || at->second.existed)
    recent_bytes_ += memory_of_change(*at);
  else
    recent_.erase(at);
}

void row_table::set(const std::string& key, std::optional<std::string> value) {
  if (const auto old = find(key); old != value)
    change(key, {std::move(value), old.has_value()});
}

std::size_t row_table::times_full() const noexcept {
  // A save of scattered keys rewrites most blocks, so a large table saves less often.
  return recent_bytes_
         / std::clamp(blocks_.size() * row_block_bytes / 2, min_unsaved_row_bytes,
                      max_unsaved_row_bytes);
}

storage::result<void> row_table::save_step() {
  if (saving_.empty()) {
    saving_.swap(recent_);
    recent_bytes_ = 0;
  }
  return saving_.empty() ? storage::result<void>{} : blocks_.merge_step(saving_);
}

} // namespace touchline::nodes
