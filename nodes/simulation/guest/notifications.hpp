// eventfd, timerfd and signalfd.
#pragma once

#include <cstdint>

namespace touchline::guest {

/// When the next timerfd expires, or `never`.
int64_t next_alarm_ns();

/// Makes those readable that have expired, and returns whether there were any.
bool fire_alarms();

/// Keeps the signal for a signalfd if it is blocked, and otherwise raises it.
void deliver_signal(int signal);

} // namespace touchline::guest
