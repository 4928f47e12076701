// The effect expiry.run: warns a league that signed up and was never used, and later has it
// deleted.
#pragma once

#include "server/sign_up/sign_up_emails.hpp"

namespace touchline::server {

/// Checks one league, and records when to check it next. `notice_ms` is the time from a warning to
/// the deletion.
tl::expected<void, refusal> run_expiry(const ExpiryRun& request, const mail::sign_up_emails& emails,
                                       int64_t notice_ms);

} // namespace touchline::server
