#include "actors/runtime/time/relative_timers.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace touchline::actors {

namespace {

/// The timers that the decision would set if the clock showed another of the possible times.
std::vector<timer_change> timers_at(int64_t time_ms, header head, const decider& decide) {
  const auto ahead_ms = time_ms - head.earliest_ms();
  head.doubt = {ahead_ms, head.latest_ms() - time_ms, std::min(ahead_ms, head.doubt.outage_ms)};
  head.time_ms = time_ms;
  auto decided = decide(head);
  return decided ? std::move(decided->timers) : std::vector<timer_change>{};
}

} // namespace

tl::expected<encoded_decision, refusal> decide_with_doubt(header head, const clock_doubt& doubt,
                                                          const decider& decide) {
  head.doubt = doubt;
  if (auto first = decide(head); !first || first->timers.empty())
    return first;
  const auto early = timers_at(head.earliest_ms(), head, decide);
  const auto late = timers_at(head.latest_ms(), head, decide);
  // The entity applies the events of its last decision.
  auto decided = decide(head);
  for (size_t i = 0; decided && i < std::min({decided->timers.size(), early.size(), late.size()});
       ++i) {
    auto& timer = decided->timers[i];
    if (early[i].name != timer.name || late[i].name != timer.name || timer.due_ms == 0
        || early[i].due_ms == 0 || early[i].due_ms >= late[i].due_ms)
      continue;
    timer.due_ms = early[i].due_ms;
    decided->timer_delays[i] = {late[i].due_ms, late[i].due_ms - head.latest_ms()};
  }
  return decided;
}

} // namespace touchline::actors
