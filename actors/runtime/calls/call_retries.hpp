// The timers of calls, and when a call that waits for an overloaded receiver is sent again without
// an invitation. See docs/adr/0144-calls-wait-for-overloaded-receivers.md.
#pragma once

#include "actors/runtime/calls/call_table.hpp"
#include "actors/runtime/time/clock.hpp"
#include "actors/runtime/time/timer_table.hpp"
#include "messages/runtime/calls.hpp"
#include "messages/runtime/revision_pair.hpp"
#include "touchline/detail/entity_adapter.hpp"

#include <chrono>
#include <cstdint>
#include <string>

namespace touchline::actors {

/// Calls on the waiting list of one receiver. Further calls wait too, but are not invited. A
/// deletion invites them all in one record, which must hold twice as many addresses.
inline constexpr size_t max_listed_calls = 16'384;

/// The longest time between two deliveries of a waiting call.
inline constexpr std::chrono::milliseconds max_call_retry_delay = std::chrono::days{1};

/// Whether a cluster at these revisions lets calls wait.
bool has_call_waits(revision_pair in_use);

/// The delay for a call that has waited so long. It grows with the waiting list, so that a receiver
/// that stays full gets few retries however many wait. `seed` determines the jitter.
std::chrono::milliseconds retry_delay(std::chrono::milliseconds waited,
                                      const CallOverload& overload, uint64_t seed);

/// Adds a timer to the record, unless the delay never ends.
void start_call_timer(std::string name, std::chrono::milliseconds delay, const clock_reading& now,
                      Record& record);

/// The retry timers among `timers`. No others fire in an entity type with `deadline_ms`.
timer_table retry_timers(const timer_table& timers, const call_table& calls);

/// The earlier of two deadlines, of which 0 is none.
int64_t first_deadline(int64_t a_ms, int64_t b_ms);

/// When the partition must wake an entity; 0 for never.
int64_t next_deadline_ms(const entity_kind& kind, int64_t state_deadline_ms,
                         const timer_table& timers, const call_table& calls);

} // namespace touchline::actors
