// Checks of the closures of grounds and pitches, which leagues and clubs enter alike.
#pragma once

#include "messages/league/values.pb.h"
#include "touchline/phrase.hpp"

#include <optional>
#include <string>

namespace touchline::actors {

/// What is wrong with a closure's weekdays and time, if anything. `first` and `last` are its dates,
/// which must be valid. `last` is empty for a single day.
std::optional<phrase> check_closure_times(const ClosureTimes& times, const std::string& first,
                                          const std::string& last);

/// What is wrong with a closure's dates, weekdays, time or reason, if anything.
std::optional<phrase> check_closure(DateRange closure);

} // namespace touchline::actors
