#include "nodes/records/state_replay.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/entities/event_replay.hpp"
#include "actors/runtime/entities/snapshot_version.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/record.pb.h"
#include "text/counted.hpp"

#include <algorithm>
#include <utility>

namespace touchline::nodes {

namespace {

refusal read_failed(const storage::storage_error& why) {
  auto damaged = why.code == storage::error_code::damaged;
  return {damaged ? DAMAGED : UNAVAILABLE, why.text + '.'};
}

} // namespace

std::string no_entity_text(const storage::store& from, const std::string& address) {
  if (from.read_tombstone(address).value_or(std::nullopt))
    return address + " has been deleted, and its records have been erased.";
  return "There is no entity " + address + '.';
}

state_replay::state_replay(const storage::store& from, std::string address, uint64_t until,
                           const actors::entity_kind& kind)
  : from_{from},
    address_{std::move(address)},
    until_{until},
    kind_{kind},
    entity_{kind.create()} {}

tl::expected<std::unique_ptr<state_replay>, refusal> state_replay::begin(const storage::store& from,
                                                                         std::string address,
                                                                         uint64_t until) {
  const auto& kinds = actors::installed_kinds();
  const auto* kind = kinds.find(kind_of(address));
  if (!kind)
    return tl::unexpected<refusal>{
      {NOT_FOUND, "There is no entity type called \"" + std::string{kind_of(address)} + "\"."}};
  std::unique_ptr<state_replay> out{new state_replay{from, std::move(address), until, *kind}};
  if (auto blocked
      = out->guard_ ? actors::why_blocked(out->guard_->options(), out->address_) : std::nullopt)
    return tl::unexpected{refusal{HANDLER_FAILED, std::move(*blocked)}};
  auto snapshot = from.read_snapshot(out->address_);
  if (!snapshot)
    return tl::unexpected{read_failed(snapshot.error())};
  if (*snapshot && (until == 0 || (*snapshot)->position <= until)) {
    EntitySnapshot x;
    if (!x.ParseFromString((*snapshot)->bytes))
      return tl::unexpected{out->damaged()};
    if (!actors::is_current(x, *kind))
      return out;
    if (!out->entity_->load(x.state()))
      return tl::unexpected{out->damaged()};
    out->position_ = x.position();
    out->timers_.load(x);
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
    return tl::unexpected{
      refusal{page.error().code == DAMAGED ? DAMAGED : UNAVAILABLE, page.error().text}};
  const auto is_past_until
    = std::erase_if(page->records,
                    [this](const Record& x) { return until_ > 0 && x.position() > until_; })
      > 0;
  actors::handler_call call{address_, actors::load_key(address_)};
  if (auto applied = actors::apply_records(kind_, entity_, page->records, guard_.get(), call);
      !applied)
    return tl::unexpected{std::move(applied.error())};
  for (const auto& x : page->records) {
    position_ = x.position();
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

std::vector<Timer> state_replay::timers() const {
  EntitySnapshot saved;
  timers_.save(saved);
  std::vector<Timer> out{saved.timer().begin(), saved.timer().end()};
  std::ranges::stable_sort(out, {}, &Timer::due_ms);
  return out;
}

refusal state_replay::damaged() const {
  return {DAMAGED, "The snapshot or records of " + address_ + " are not valid for the entity type "
                     + kind_.name + "."};
}

} // namespace touchline::nodes
