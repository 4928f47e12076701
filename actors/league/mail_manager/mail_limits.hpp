// The limits and delays of a league's email queue.
#pragma once

#include <cstdint>

namespace touchline::actors {

/// Accounts that get mail, and letters that wait or could not be sent.
inline constexpr int max_subscribers = 50'000;
inline constexpr int max_waiting_letters = 4'096;
inline constexpr int max_failed_letters = 256;
/// Matches or items that one email is about. Further ones start another email.
inline constexpr int max_letter_matches = 64;
/// Reminders that wait for their time. Further ones are counted as dropped.
inline constexpr int max_scheduled_items = 4'096;
/// Teams that are remembered as reminded. Beyond that, the oldest can be reminded again early.
inline constexpr int max_recent_reminders = 1'024;
/// Notices whose text is stored. The unsent emails of an older one are not sent.
inline constexpr int max_emailed_notices = 32;
/// Letters of each list in an answer.
inline constexpr uint32_t max_shown_letters = 100;

/// Times in milliseconds. A deferred email is retried after the first pause. Each further pause
/// is twice as long, up to the longest. The email fails after `mail_patience_ms`.
inline constexpr int64_t first_mail_pause_ms = 5'000;
inline constexpr int64_t longest_mail_pause_ms = int64_t{60} * 60'000;
inline constexpr int64_t mail_patience_ms = int64_t{2} * 24 * 60 * 60'000;
/// The longest time between two attempts while the queue is paused.
inline constexpr int64_t longest_probe_interval_ms = int64_t{5} * 60'000;
/// An email about a change is sent when no further change has come for `gathering_ms`, and at the
/// latest `longest_gathering_ms` after the first.
inline constexpr int64_t gathering_ms = int64_t{5} * 60'000;
inline constexpr int64_t longest_gathering_ms = int64_t{15} * 60'000;
/// How long a queue waits before its league's quota and suspension are checked again.
inline constexpr int64_t mail_hold_ms = int64_t{10} * 60'000;
inline constexpr int64_t invitation_delay_ms = 2'000;
/// The shortest time between two reminders that an administrator sends a team about one match.
inline constexpr int64_t reminder_pause_ms = int64_t{60} * 60'000;
inline constexpr int64_t mail_day_ms = int64_t{24} * 60 * 60'000;
/// When a day begins on which results are looked at, after midnight of UTC.
inline constexpr int64_t day_begins_ms = int64_t{6} * 60 * 60'000;
/// Where nobody took a letter for so long, no mail is sent, and days make no letters.
inline constexpr int64_t silence_ms = int64_t{30} * 24 * 60 * 60'000;
/// Who takes a letter has it for at least, and at most, so long.
inline constexpr int64_t min_lease_ms = 1'000;
inline constexpr int64_t max_lease_ms = int64_t{10} * 60'000;

} // namespace touchline::actors
