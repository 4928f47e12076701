#include "actors/runtime/partitions/effect_reports.hpp"

#include "actors/runtime/effects/effect_messages.hpp"
#include "messages/runtime/catalogue.hpp"

namespace touchline::actors {

void effect_reports::note_stored(const std::string& address) {
  callers_.insert(address);
  refresh(address);
}

void effect_reports::note_committed(const std::string& address, const effect_changes& changes) {
  if (changes.has_calls)
    callers_.insert(address);
  else
    callers_.erase(address);
  if (changes.is_complete)
    unreported_.set(address, 0);
}

void effect_reports::refresh(const std::string& address) {
  const auto* kind = scope_.kinds.find(kind_of(address));
  if (kind && (callers_.contains(address) || (kind->has_standing_effect && has_begun_search_)))
    unreported_.set(address, INT64_MIN);
}

bool effect_reports::find_standing_effects() {
  if (!std::exchange(has_begun_search_, true))
    for (const auto& kind : scope_.kinds.all())
      if (kind.has_standing_effect)
        unsearched_.push_back(kind.name);
  for (auto rows = recovery_page_rows; !unsearched_.empty(); unsearched_.pop_back()) {
    const auto page = scope_.store.addresses(unsearched_.back() + '/', searched_to_, rows);
    if (!page)
      return false;
    for (const auto& address : *page)
      if (scope_.owns(address))
        refresh(address);
    rows -= page->size();
    if (rows == 0) {
      searched_to_ = page->back();
      return true;
    }
    searched_to_.clear();
  }
  return false;
}

std::optional<caf::message> effect_reports::take_request() {
  const auto due = unreported_.take_due(scope_.time.steady_ms(), scope_.options.redelivery_ms);
  if (!due)
    return std::nullopt;
  return result_command(due->address, 0, {}, scope_.time.now_ms(), {});
}

} // namespace touchline::actors
