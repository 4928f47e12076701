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
  if (kind && (callers_.contains(address) || (kind->has_standing_effect && has_found_standing_)))
    unreported_.set(address, INT64_MIN);
}

void effect_reports::find_standing_effects() {
  constexpr size_t page_size = 1'000;
  if (has_found_standing_)
    return;
  has_found_standing_ = true;
  for (const auto& kind : scope_.kinds.all())
    for (std::string after; kind.has_standing_effect;) {
      const auto page = scope_.store.addresses(kind.name + '/', after, page_size);
      has_found_standing_ = has_found_standing_ && page;
      if (!page || page->empty())
        break;
      for (const auto& address : *page)
        if (scope_.owns(address))
          refresh(address);
      after = page->back();
    }
}

std::optional<caf::message> effect_reports::take_request() {
  const auto due = unreported_.take_due(scope_.time.steady_ms(), scope_.options.redelivery_ms);
  if (!due)
    return std::nullopt;
  return result_command(due->address, 0, {}, scope_.time.now_ms(), {});
}

} // namespace touchline::actors
