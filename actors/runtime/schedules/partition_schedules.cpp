// The part of a partition that gives this program's schedules to their entity.
#include "actors/runtime/entities/inbox.hpp"
#include "actors/runtime/partitions/partition_actor.hpp"
#include "actors/runtime/schedules/schedule_definitions.hpp"
#include "actors/runtime/schedules/schedule_entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/revision.hpp"

#include <fmt/format.h>

namespace touchline::actors {

/// An update follows an election, the end of an upgrade, and a clock that was set back. It is
/// repeated every hour, because nobody waits for its answer.
void partition_actor::update_schedules() {
  constexpr int64_t interval_ms = int64_t{60} * 60'000;
  const auto& routes = *environment_.routes;
  const auto& entities = *environment_.entities;
  if (failed_ || routes.index_of(schedules_address) != index_
      || !has_runtime_0_4(routes.revisions()) || !entities.kinds->find(kind_of(schedules_address)))
    return;
  const auto now = entities.time->read();
  const auto is_upgrading
    = routes.revisions().application < current_revision() || routes.has_mixed_versions();
  if (is_upgrading == was_upgrading_
      && !is_due_or_misdated(schedules_due_ms_, now.latest_ms(), interval_ms))
    return;
  header head;
  head.to = schedules_address;
  const auto position = entities.store->last_position(head.to);
  if (!position)
    return;
  was_upgrading_ = is_upgrading;
  schedules_due_ms_ = now.latest_ms() + interval_ms;
  auto update = is_upgrading ? CronUpdate{} : installed_schedules();
  update.set_is_upgrading(is_upgrading);
  if (*position == 0 && update.definitions().empty())
    return;
  head.id = fmt::format("{}schedules-{}-{}", runtime_id_prefix, *position, now.now_ms);
  head.correlation = head.id;
  head.time_ms = now.now_ms;
  deliver_own(to_caf_message(std::move(head), number_of<CronUpdate>, update));
}

} // namespace touchline::actors
