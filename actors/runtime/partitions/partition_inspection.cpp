// How a partition answers what an operator asks and tells it.
#include "actors/runtime/local_messages.hpp"
#include "actors/runtime/partitions/partition_actor.hpp"
#include "messages/runtime/address_pattern.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>

namespace touchline::actors {

namespace {

/// Entities that one `load_query` makes measure their states. The most recently active come first,
/// and later queries reach the others.
constexpr size_t max_measured_at_once = 4'096;

} // namespace

entity_row partition_actor::row_of(const slot& x) const {
  constexpr std::array states{"running", "passivating", "waiting-for-commits", "backing-off",
                              "rebuilding"};
  return {
    x.address,
    states[static_cast<size_t>(x.is_rebuilding && x.actor ? slot_state::rebuilding : x.state)],
    static_cast<uint32_t>(x.waiting.size()),
    x.handled,
    x.restarts,
    x.position,
    now_ms() - x.last_active_ms};
}

/// Before it is open the store may lack what an earlier life committed: it knows nobody yet.
caf::result<entity_rows> partition_actor::rows(const entity_rows_query& query) const {
  if (!open_)
    return caf::make_error(caf::sec::runtime_error, "the partition is not open yet");
  entity_rows out;
  if (!query.address.empty()) {
    if (auto at = slots_by_address_.find(query.address); at != slots_by_address_.end())
      out.rows.push_back(row_of(slots_.at(at->second)));
    return out;
  }
  std::vector<const slot*> found;
  for (auto& [id, x] : slots_)
    if (x.address > query.after && fits_pattern(query.pattern, x.address))
      found.push_back(&x);
  auto count = std::min(found.size(), query.limit);
  std::ranges::partial_sort(found, found.begin() + static_cast<std::ptrdiff_t>(count), {},
                            [](const slot* x) -> const std::string& { return x->address; });
  for (size_t i = 0; i < count; ++i)
    out.rows.push_back(row_of(*found[i]));
  return out;
}

caf::result<load_rows> partition_actor::loads(const load_query& query) {
  if (!open_)
    return caf::make_error(caf::sec::runtime_error, "the partition is not open yet");
  load_rows out;
  size_t measured = 0;
  const auto clock_offset_ms = environment_.entities->time->now_ms() - now_ms();
  for (auto id = ages_.rbegin(); id != ages_.rend(); ++id) {
    auto& x = slots_.at(*id);
    if (!fits_pattern(query.pattern, x.address))
      continue;
    const auto rates = x.load.rates(interval_);
    out.rows.push_back({x.address, rates.messages_per_second, rates.handler_ms_per_second,
                        static_cast<uint32_t>(x.waiting.size()), x.restarts, x.state_bytes,
                        (x.last_active_ms + clock_offset_ms) / 1'000});
    // Once in an interval, however many people watch.
    if (x.has_stale_size && x.measured_in != interval_.number() && x.state == slot_state::running
        && measured++ < max_measured_at_once) {
      x.has_stale_size = false;
      x.measured_in = interval_.number();
      send(x.actor, measure_request{});
    }
  }
  return out;
}

void partition_actor::take_measurement(const entity_measured& measured) {
  auto* x = find_slot(measured.slot);
  if (!x || x->incarnation != measured.incarnation)
    return;
  x->state_bytes = measured.state_bytes;
  if (std::exchange(x->is_restarting, false))
    environment_.failures->note_restart(x->address, measured.loaded_from);
}

census partition_actor::take_census() const {
  census out;
  for (auto& [id, x] : slots_)
    ++out.active[x.kind->name];
  out.up_ms = now_ms() - started_ms_;
  return out;
}

partition_actor::slot* partition_actor::find_slot(const std::string& address) {
  auto at = slots_by_address_.find(address);
  return at == slots_by_address_.end() ? nullptr : find_slot(at->second);
}

answer partition_actor::restart_entity_now(const restart_request& request) {
  const auto& address = request.address;
  auto* x = find_slot(address);
  // An actor that has just moved is not in memory until its next message.
  if (!x && request.is_fault && open_ && !redaction_ && !load_) {
    const auto* kind = environment_.entities->kinds->find(kind_of(address));
    if (!kind || environment_.entities->store->last_position(address).value_or(0) == 0)
      return {{}, NOT_FOUND, "There is no actor " + address + ". Run `top` to find one.",
              {}, 0,         false};
    x = &activate(address, *kind);
  }
  if (!x || !x->actor)
    return {{}, NOT_FOUND, address + " is not running. It will be activated by its next message.",
            {}, 0,         false};
  // What it has sent before its end comes first.
  x->ended_by = request.is_fault ? forced_end::fault : forced_end::restart;
  send_exit(x->actor, caf::exit_reason::kill);
  return {{}, OK, {}, {}, x->position, false};
}

answer partition_actor::passivate_now(const std::string& address) {
  auto* x = find_slot(address);
  if (!x)
    return {{}, NOT_FOUND, address + " is not in memory.", {}, 0, false};
  if (!passivate(*x))
    return {{}, UNAVAILABLE, address + " is busy. Try again.", {}, 0, false};
  return {{}, OK, {}, {}, x->position, false};
}

uint64_t partition_actor::snapshot_entities() {
  uint64_t asked = 0;
  for (auto& [id, x] : slots_)
    if (x.state == slot_state::running && x.actor) {
      send(x.actor, snapshot_request{});
      ++asked;
    }
  return asked;
}

} // namespace touchline::actors
