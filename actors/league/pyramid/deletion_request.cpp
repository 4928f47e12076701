// Checks a request to delete a league, and passes it on to the entity that remembers it.
#include "actors/league/league_deletion/league_deletion.hpp"
#include "actors/league/pyramid/league_task.hpp"
#include "actors/league/pyramid/pyramid.hpp"

#include <chrono>

namespace touchline::actors {

decided<PyramidEvent> pyramid::decide(const state& now, const PyramidDelete& message,
                                      const header& head) {
  if (auto wrong = check_can_start(now, message.pyramid()))
    return tl::unexpected{std::move(*wrong)};
  if (message.confirm() != message.pyramid())
    return refuse(INVALID_ARGUMENT,
                  phrase("deletion.not-confirmed",
                         "To confirm that the league should be deleted, set \"confirm\" to its "
                         "key, \"{key}\".",
                         {{"key", message.pyramid()}}));
  const auto days = message.has_grace_days() ? message.grace_days() : deletion_grace_days;
  if (days > deletion_grace_days)
    return refuse(INVALID_ARGUMENT,
                  phrase("deletion.grace-too-long", "The grace period can be at most {limit} days.",
                         {{"limit", deletion_grace_days}}));
  DeletionSchedule schedule;
  schedule.set_pyramid(message.pyramid());
  // Without a grace period, the clock has no say.
  const auto grace_ms = std::chrono::milliseconds{std::chrono::days{days}}.count();
  schedule.set_due_ms(days == 0 ? head.earliest_ms() : head.latest_ms() + grace_ms);
  return decision<event>{}.send(std::move(schedule));
}

} // namespace touchline::actors
