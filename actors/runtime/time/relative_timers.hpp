// Timers that are started while the clock is in doubt.
//
// A decision names the time of a timer, so the runtime cannot see whether it means a date or a
// delay. Decisions are pure, so it asks again with the earliest and the latest possible time. A
// timer that moves is a delay, and must run for that long whichever time turns out to be right.
#pragma once

#include "actors/runtime/entities/revision_gate.hpp"

namespace touchline::actors {

/// Decides with `doubt` in the header, and moves each delay to the earliest time at which it can
/// end. `timer_delays` then says when it ends at the latest.
tl::expected<encoded_decision, refusal> decide_with_doubt(header head, const clock_doubt& doubt,
                                                          const decider& decide);

} // namespace touchline::actors
