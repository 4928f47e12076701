// The schedules that this program declares, and the message of each run.
#pragma once

#include "actors/runtime/schedules/cron_expression.hpp"
#include "messages/runtime/cron_schedules.hpp"
#include "touchline/application.hpp"

#include <optional>
#include <span>
#include <string>

namespace touchline::actors {

/// All schedules must fit into one record, and their pending effects into one entity.
inline constexpr size_t max_schedules = 100;
inline constexpr size_t max_scheduled_message_bytes = 65'536;

/// What the programmer must change, if anything. The catalogue and kinds must be installed.
std::optional<std::string> check_schedules(std::span<const detail::schedule_definition> all);

/// The message that replaces the stored schedules with these.
CronUpdate schedule_update(std::span<const detail::schedule_definition> all);

/// Sets the schedules of this process, before any thread starts.
void install_schedules(std::span<const detail::schedule_definition> all);
const CronUpdate& installed_schedules();

/// The message with its placeholders filled in. The error is a sentence.
tl::expected<outgoing_message, std::string> message_of_run(const Payload& stored,
                                                           const cron_expression& when,
                                                           int64_t run_ms);

} // namespace touchline::actors
