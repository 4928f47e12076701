// The entity that stores the cluster's schedules and sends their messages; see
// docs/adr/0099-schedules.md.
#pragma once

#include "touchline/application.hpp"

#include <span>
#include <string_view>

namespace touchline::actors {

inline constexpr std::string_view schedules_address = "cron-schedule/cluster";

/// A run that is later than this has been missed.
inline constexpr int64_t max_run_delay_ms = int64_t{5} * 60'000;

/// While so many runs of a schedule's effect have no result, further ones are skipped.
inline constexpr uint32_t max_pending_runs = 16;

/// If the clock is set back by more than this, runs are planned again from the new time.
inline constexpr int64_t max_clock_setback_ms = int64_t{3} * 60 * 60'000;

/// `effects` are the application's.
entity_kind schedule_kind(std::span<const detail::effect_definition> effects);

} // namespace touchline::actors
