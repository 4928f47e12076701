// The request to delete a league. Address: league-deletion/PYRAMID. It is not one of the league's
// own entities, so it outlives them, and a league that is loaded or restored does not bring it
// back.
#pragma once

#include "messages/league/administration/league_deletion.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// Days from the request to delete a league until its deletion, unless an operator chooses fewer.
inline constexpr uint32_t deletion_grace_days = 30;
inline constexpr int64_t deletion_grace_ms = int64_t{deletion_grace_days} * 24 * 60 * 60'000;

/// Whether a wrong clock has made a grace period end too late. `deletion.advance` then restarts it.
inline bool is_deletion_misdated(const LeagueDeletion& request, int64_t latest_ms) {
  return request.stage() == GRACE_PERIOD
         && is_future_dated(request.due_ms() - deletion_grace_ms, latest_ms);
}

/// Whether a deletion has started or its grace period is certainly over.
inline bool is_deletion_due(const LeagueDeletion& request, int64_t earliest_ms) {
  return request.stage() == GRACE_PERIOD ? earliest_ms >= request.due_ms()
                                         : request.stage() != NO_DELETION;
}

/// The context "league-deletion". server/deletion/ does the deleting.
struct league_deletion {
  static constexpr std::string_view kind = "league-deletion";
  using state = LeagueDeletion;
  /// The new state.
  using event = LeagueDeletion;
  using messages = message_list<DeletionSchedule, DeletionCancel, DeletionGet, DeletionAdvance>;

  /// Keeps an earlier date that is already set.
  static decided<event> decide(const state&, const DeletionSchedule&, const header&);

  /// Refused once the deletion has started.
  static decided<event> decide(const state&, const DeletionCancel&, const header&);

  static decided<event> decide(const state&, const DeletionGet&, const header&);

  /// Refuses another stage than the present one, and a grace period that is not over.
  static decided<event> decide(const state&, const DeletionAdvance&, const header&);

  static void apply(state&, const event&);

  /// deletion.run, while the deletion is due or misdated.
  static std::optional<standing_effect> wanted_effect(const state&, const std::string& pyramid);
};

} // namespace touchline::actors
