#include "actors/league/league_deletion/league_deletion.hpp"

#include "messages/league/administration/league_effects.hpp"

namespace touchline::actors {

decided<LeagueDeletion> league_deletion::decide(const state& present,
                                                const DeletionSchedule& message,
                                                const header& head) {
  // A person's request takes precedence over an expiry.
  const auto replaces = present.stage() == GRACE_PERIOD && !message.only_if_unused()
                        && (present.only_if_unused() || message.due_ms() < present.due_ms());
  if (present.stage() != NO_DELETION && !replaces)
    return decision<event>{};
  event scheduled;
  scheduled.set_stage(GRACE_PERIOD);
  scheduled.set_due_ms(message.due_ms());
  scheduled.set_requested_by(head.by.account);
  scheduled.set_only_if_unused(message.only_if_unused());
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
  if (message.completed() != present.stage() || !is_deletion_due(present, head.earliest_ms()))
    return refuse(CONFLICT, "The deletion of " + message.pyramid() + " has changed meanwhile.");
  if (message.keep() && present.only_if_unused())
    return decision<event>{}.answer_with(event{}).record({});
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

std::optional<standing_effect> league_deletion::wanted_effect(const state& present,
                                                              const std::string& pyramid) {
  if (present.stage() == NO_DELETION)
    return std::nullopt;
  DeletionRun request;
  request.set_pyramid(pyramid);
  auto is_due = [present](int64_t now_ms, const clock_doubt& doubt) {
    return is_deletion_due(present, now_ms - doubt.ahead_ms)
           || is_deletion_misdated(present, now_ms + doubt.behind_ms);
  };
  return standing_effect{std::move(request), std::move(is_due)};
}

} // namespace touchline::actors
