#include "actors/runtime/schedules/schedule_updater.hpp"

#include "actors/runtime/entities/inbox.hpp"
#include "actors/runtime/schedules/schedule_definitions.hpp"
#include "actors/runtime/schedules/schedule_entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/revision.hpp"

#include <fmt/format.h>

namespace touchline::actors {

std::optional<caf::message> schedule_updater::take_update() {
  constexpr int64_t interval_ms = int64_t{60} * 60'000;
  const auto& routes = scope_.routes;
  if (!scope_.owns(schedules_address) || !has_runtime_0_4(routes.revisions())
      || !scope_.kinds.find(kind_of(schedules_address)))
    return std::nullopt;
  const auto now = scope_.time.read();
  const auto is_upgrading
    = routes.revisions().application < current_revision() || routes.has_mixed_versions();
  if (is_upgrading == was_upgrading_ && !is_due_or_misdated(due_ms_, now.latest_ms(), interval_ms))
    return std::nullopt;
  header head;
  head.to = schedules_address;
  const auto position = scope_.store.last_position(head.to);
  if (!position)
    return std::nullopt;
  was_upgrading_ = is_upgrading;
  due_ms_ = now.latest_ms() + interval_ms;
  auto update = is_upgrading ? CronUpdate{} : installed_schedules();
  update.set_is_upgrading(is_upgrading);
  if (*position == 0 && update.definitions().empty())
    return std::nullopt;
  head.id = fmt::format("{}schedules-{}-{}", runtime_id_prefix, *position, now.now_ms);
  head.correlation = head.id;
  head.time_ms = now.now_ms;
  return to_caf_message(std::move(head), number_of<CronUpdate>, update);
}

} // namespace touchline::actors
