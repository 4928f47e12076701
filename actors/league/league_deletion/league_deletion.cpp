#include "actors/league/league_deletion/league_deletion.hpp"

namespace touchline::actors {

decided<LeagueDeletion> league_deletion::decide(const state& present,
                                                const DeletionSchedule& message,
                                                const header& head) {
  const auto is_earlier = present.stage() == GRACE_PERIOD && message.due_ms() < present.due_ms();
  if (present.stage() != NO_DELETION && !is_earlier)
    return decision<event>{};
  event scheduled;
  scheduled.set_stage(GRACE_PERIOD);
  scheduled.set_due_ms(message.due_ms());
  scheduled.set_requested_by(head.by.account);
  return decision<event>{}.record(std::move(scheduled));
}

decided<LeagueDeletion> league_deletion::decide(const state& present, const DeletionCancel&,
                                                const header&) {
  if (present.stage() == NO_DELETION)
    return refuse(CONFLICT, phrase("deletion.not-requested",
                                   "This league is not waiting to be deleted, so there is nothing "
                                   "to cancel."));
  if (present.stage() != GRACE_PERIOD)
    return refuse(CONFLICT, phrase("deletion.started", "The league is already being deleted. This "
                                                       "can no longer be cancelled."));
  return decision<event>{}.record({});
}

decided<LeagueDeletion> league_deletion::decide(const state& present, const DeletionGet&,
                                                const header&) {
  return decision<event>{}.answer_with(present);
}

decided<LeagueDeletion> league_deletion::decide(const state& present,
                                                const DeletionAdvance& message,
                                                const header& head) {
  if (message.completed() == GRACE_PERIOD && is_deletion_misdated(present, head.latest_ms())) {
    auto restarted = present;
    restarted.set_due_ms(head.latest_ms() + deletion_grace_ms);
    return decision<event>{}.answer_with(restarted).record(restarted);
  }
  if (present.stage() == NO_DELETION || message.completed() != present.stage()
      || (present.stage() == GRACE_PERIOD && head.earliest_ms() < present.due_ms()))
    return refuse(CONFLICT, "The deletion of " + message.pyramid() + " has changed meanwhile.");
  auto next = present;
  if (present.stage() == GRACE_PERIOD) {
    next.set_stage(CLOSING_KEYS);
    *next.mutable_keys() = message.keys();
  } else if (present.stage() == CLOSING_KEYS) {
    next.set_stage(ERASING_DATA);
  } else {
    next.Clear();
  }
  return decision<event>{}.answer_with(next).record(next);
}

void league_deletion::apply(state& present, const event& next) {
  present = next;
}

} // namespace touchline::actors
