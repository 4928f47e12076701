#include "actors/runtime/calls/call_retries.hpp"

#include "messages/runtime/revision.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace touchline::actors {

namespace {

using std::chrono::milliseconds;

constexpr milliseconds min_retry_delay = std::chrono::seconds{1};

/// For the only call on a waiting list. A handler may have room again merely because time has
/// passed, and then invites nobody.
constexpr milliseconds max_lone_retry_delay = std::chrono::minutes{5};

/// Each further call on the list adds a hundredth of the time waited, within these limits.
constexpr milliseconds min_delay_per_call = std::chrono::seconds{2};
constexpr milliseconds max_delay_per_call = std::chrono::minutes{1};
constexpr int waited_per_delay = 100;

/// A retry stores the request twice, so each such part of it counts as a further call.
constexpr size_t request_bytes_per_call = 4'096;

} // namespace

bool has_call_waits(revision_pair in_use) {
  static const auto needed = added_in(*CallInvite::descriptor()).runtime;
  return in_use.runtime >= needed;
}

milliseconds retry_delay(milliseconds waited, const CallOverload& overload, uint64_t seed) {
  const auto between = [seed](milliseconds from, milliseconds to) {
    const auto choices = static_cast<uint64_t>((to - from).count()) + 1;
    return from + milliseconds{static_cast<int64_t>(seed % choices)};
  };
  if (overload.is_unlisted()) {
    const auto longest = std::clamp(2 * waited, max_lone_retry_delay, max_call_retry_delay);
    return between(longest / 2, longest);
  }
  const auto alone = std::clamp(2 * waited, 2 * min_retry_delay, max_lone_retry_delay);
  const auto each = std::clamp(waited / waited_per_delay, min_delay_per_call, max_delay_per_call);
  const auto calls
    = overload.others()
      + static_cast<int64_t>(overload.request().body().size() / request_bytes_per_call);
  return between(alone / 2, std::min(alone + calls * each, max_call_retry_delay));
}

void start_call_timer(std::string name, milliseconds delay, const clock_reading& now,
                      Record& record) {
  const auto delay_ms = finite_delay_ms(delay);
  if (!delay_ms)
    return;
  auto& timer = *record.add_timer();
  timer.set_name(std::move(name));
  timer.set_due_ms(now.earliest_ms() + *delay_ms);
  if (now.doubt.is_doubted()) {
    timer.set_latest_due_ms(now.latest_ms() + *delay_ms);
    timer.set_delay_ms(*delay_ms);
  }
}

timer_table retry_timers(const timer_table& timers, const call_table& calls) {
  Record started;
  for (const auto& [id, call] : calls.open())
    if (const auto* timer = has_waited(call) ? timers.find(retry_timer(id)) : nullptr)
      *started.add_timer() = *timer;
  timer_table out;
  out.apply(started);
  return out;
}

int64_t first_deadline(int64_t a_ms, int64_t b_ms) {
  return a_ms == 0 || b_ms == 0 ? std::max(a_ms, b_ms) : std::min(a_ms, b_ms);
}

int64_t next_deadline_ms(const entity_kind& kind, int64_t state_deadline_ms,
                         const timer_table& timers, const call_table& calls) {
  const auto timers_ms = timers.deadline_ms();
  if (kind.has_timers)
    return timers_ms;
  // Without a handler for deadlines, the partition could not deliver one.
  if (timers_ms == 0 || !kind.can_handle(deadline_passed_number))
    return state_deadline_ms;
  return first_deadline(state_deadline_ms, retry_timers(timers, calls).deadline_ms());
}

} // namespace touchline::actors
