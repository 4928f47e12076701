// Emails about a club's matches: changes, missing results and the weekly summary.
#pragma once

#include "actors/league/mail_manager/letter_maker.hpp"

namespace touchline::actors {

/// When the first daily check of results after `time_ms` is due. It keeps the milliseconds of
/// `previous_ms`.
int64_t next_day_after(int64_t time_ms, int64_t previous_ms = 0);

/// Queues an email to each club about those of its matches that the daily check found without a
/// result.
void write_about_missing(const MailManagerState& now, const MailReport& report,
                         letter_maker& letters);

} // namespace touchline::actors
