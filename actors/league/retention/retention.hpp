// A league's retention period, and its notices of who will be erased. Address: retention/PYRAMID.
#pragma once

#include "actors/league/retention/retention.pb.h"
#include "messages/league/privacy/retention.hpp"
#include "touchline/entity.hpp"

#include <cstdint>

namespace touchline::actors {

inline constexpr int64_t retention_day_ms = int64_t{24} * 60 * 60'000;

/// The longest retention period and the longest extension, in months.
inline constexpr uint32_t max_retention_months = 240;

/// Days from a notice until the erasure.
inline constexpr int retention_notice_days = 30;

/// After more days than this without a check, as after a restore, nobody is erased for as long
/// again. The league may have had no chance to react to its notices.
inline constexpr int retention_pause_days = 7;

/// People of one league with a notice, and people whom it keeps for longer.
inline constexpr int max_retention_notices = 1'000;
inline constexpr int max_retention_extensions = 1'000;
inline constexpr int max_reviewed_people = max_retention_notices + max_retention_extensions;

/// Deleted accounts of one league that wait to be released. Any more keep their appointments.
inline constexpr int max_unreleased_accounts = 10'000;

/// When the league is to be told about somebody who left at `left_ms`.
int64_t retention_notice_ms(int64_t left_ms, uint32_t months);

/// Whether a league's next check is due. A clock that is behind would withdraw the notices that
/// have been given, so the check waits for it.
inline bool is_retention_check_due(int64_t check_ms, int64_t now_ms, const clock_doubt& doubt) {
  return doubt.behind_ms == 0 && is_due_or_misdated(check_ms, now_ms, retention_day_ms);
}

/// The context "retention". server/retention/ finds who has left, and erases them.
struct retention {
  static constexpr std::string_view kind = "retention";
  using state = Retention;
  using event = RetentionEvent;
  using messages = message_list<RetentionSet, RetentionGet, RetentionExtend, RetentionReview,
                                InfoAccountDeleted, RetentionRelease>;

  /// Withdraws the notices that no longer apply. No erasure is ever brought forward.
  static decided<event> decide(const state&, const RetentionSet&, const header&);

  static decided<event> decide(const state&, const RetentionGet&, const header&);

  /// Withdraws the person's notice. Refused once their erasure has started.
  static decided<event> decide(const state&, const RetentionExtend&, const header&);

  /// Gives notice, withdraws the notices of people who are not reported, and marks those whose
  /// notice has run out as `erasing`.
  static decided<event> decide(const state&, const RetentionReview&, const header&);

  static decided<event> decide(const state&, const InfoAccountDeleted&, const header&);
  static decided<event> decide(const state&, const RetentionRelease&, const header&);

  static void apply(state&, const event&);

  /// retention.run, when the check is due or deleted accounts wait to be released.
  static std::optional<standing_effect> wanted_effect(const state&, const std::string& pyramid);
};

} // namespace touchline::actors
