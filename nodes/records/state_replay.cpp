#include "nodes/records/state_replay.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/entities/event_replay.hpp"
#include "actors/runtime/entities/redaction_editor.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/gateway_address.hpp"
#include "messages/runtime/record.pb.h"
#include "text/counted.hpp"

#include <algorithm>
#include <utility>

namespace touchline::nodes {

namespace {

refusal read_failed(const refusal& why) {
  return {why.code == DAMAGED ? DAMAGED : UNAVAILABLE, why.text};
}

} // namespace

std::string no_entity_text(const storage::store& from, const std::string& address) {
  if (is_gateway_address(address))
    return gateway_has_no_records(address);
  if (from.read_tombstone(address).value_or(std::nullopt))
    return address + " has been deleted, and its records have been erased.";
  return "There is no entity " + address + '.';
}

state_replay::state_replay(const storage::store& from, std::string address, uint64_t until,
                           const actors::entity_kind& kind, replay_host host)
  : from_{from},
    address_{std::move(address)},
    until_{until},
    kind_{kind},
    entity_{kind.create()},
    host_{std::move(host)} {}

tl::expected<std::unique_ptr<state_replay>, refusal> state_replay::begin(const storage::store& from,
                                                                         std::string address,
                                                                         uint64_t until,
                                                                         replay_host host) {
  const auto* kind = host.kinds->find(kind_of(address));
  if (!kind)
    return tl::unexpected<refusal>{
      {NOT_FOUND, "There is no entity type called \"" + std::string{kind_of(address)} + "\"."}};
  if (auto blocked
      = host.guard ? actors::why_blocked(host.guard->options(), address) : std::nullopt)
    return tl::unexpected{refusal{HANDLER_FAILED, std::move(*blocked)}};
  std::unique_ptr<state_replay> out{
    new state_replay{from, std::move(address), until, *kind, std::move(host)}};
  const auto found = actors::load_snapshot(from, out->address_, *kind, *out->entity_,
                                           until == 0 ? actors::any_snapshot_position : until);
  if (!found)
    return tl::unexpected{read_failed(found.error())};
  if (const auto& loaded = *found; loaded && loaded->is_used) {
    out->position_ = loaded->snapshot.position();
    out->timers_.load(loaded->snapshot);
  }
  return out;
}

tl::expected<bool, refusal> state_replay::step() {
  if (until_ > 0 && position_ == until_)
    return true;
  const auto wanted = until_ > 0 ? until_ - position_ : actors::replay_step_records;
  auto page = actors::read_record_page(from_, address_, position_ + 1,
                                       std::min<uint64_t>(wanted, actors::replay_step_records));
  if (!page)
    return tl::unexpected{read_failed(page.error())};
  const auto is_past_until
    = std::erase_if(page->records,
                    [this](const Record& x) { return until_ > 0 && x.position() > until_; })
      > 0;
  // Positions are never reused, so an entity that was deleted meanwhile continues after a gap.
  if (position_ > 0 && !page->records.empty() && page->records.front().position() > position_ + 1) {
    entity_ = kind_.create();
    timers_ = {};
    last_erasure_ = page->records.front().position();
  }
  actors::handler_call call{address_, actors::load_key(address_), nullptr, nullptr,
                            host_.is_replica_read};
  if (auto applied = actors::apply_records(kind_, entity_, page->records, host_.guard.get(), call);
      !applied)
    return tl::unexpected{std::move(applied.error())};
  for (const auto& x : page->records) {
    position_ = x.position();
    handled_ms_ = x.handled_ms();
    if (x.ends_entity() || actors::is_redaction(x))
      last_erasure_ = position_;
    timers_.apply(x);
    if (x.ends_entity())
      timers_ = {};
  }
  if (is_past_until && position_ < until_)
    return tl::unexpected<refusal>{{NOT_FOUND, "Record " + std::to_string(until_) + " of "
                                                 + address_
                                                 + " was erased when the entity was deleted."}};
  if (until_ > 0 && position_ == until_)
    return true;
  if (page->at_end && until_ > 0)
    return tl::unexpected<refusal>{
      {NOT_FOUND, address_ + " has only " + counted(position_, "record")
                    + ", so it has no position " + std::to_string(until_) + "."}};
  return page->at_end;
}

tl::expected<void, refusal> state_replay::finish() {
  auto at_end = step();
  while (at_end && !*at_end)
    at_end = step();
  return at_end.map([](bool) {});
}

std::vector<Timer> state_replay::timers() const {
  EntitySnapshot saved;
  timers_.save(saved);
  std::vector<Timer> out{saved.timer().begin(), saved.timer().end()};
  std::ranges::stable_sort(out, {}, &Timer::due_ms);
  return out;
}

} // namespace touchline::nodes
