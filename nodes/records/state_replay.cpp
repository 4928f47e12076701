#include "nodes/records/state_replay.hpp"

#include "actors/runtime/entities/entity.hpp"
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
  auto snapshot = from.read_snapshot(out->address_);
  if (!snapshot)
    return tl::unexpected{read_failed(snapshot.error())};
  if (*snapshot && (until == 0 || (*snapshot)->position <= until)) {
    EntitySnapshot x;
    if (!x.ParseFromString((*snapshot)->bytes) || !out->entity_->load(x.state()))
      return tl::unexpected{out->damaged()};
    out->position_ = x.position();
    out->timers_.load(x);
  }
  return out;
}

tl::expected<bool, refusal> state_replay::step(size_t max_records) {
  if (until_ > 0 && position_ == until_)
    return true;
  storage::read_limits limits;
  limits.max_records = max_records;
  if (until_ > 0)
    limits.max_records = std::min<uint64_t>(max_records, until_ - position_);
  bool readable = true;
  bool is_past_until = false;
  auto progress = from_.read_stream(address_, position_ + 1, limits,
                                    [&](uint64_t position, std::string_view bytes) {
                                      is_past_until = until_ > 0 && position > until_;
                                      if (is_past_until)
                                        return false;
                                      readable = apply(bytes);
                                      position_ = position;
                                      return readable;
                                    });
  if (!progress)
    return tl::unexpected{read_failed(progress.error())};
  if (!readable)
    return tl::unexpected{damaged()};
  if (is_past_until && position_ < until_)
    return tl::unexpected<refusal>{{NOT_FOUND, "Record " + std::to_string(until_) + " of "
                                                 + address_
                                                 + " was erased when the entity was deleted."}};
  if (until_ > 0 && position_ == until_)
    return true;
  if (progress->at_end && until_ > 0)
    return tl::unexpected<refusal>{
      {NOT_FOUND, address_ + " has only " + counted(position_, "record")
                    + ", so it has no position " + std::to_string(until_) + "."}};
  return progress->at_end;
}

/// False when it is not a record of this kind of entity.
bool state_replay::apply(std::string_view bytes) {
  Record record;
  if (!record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
    return false;
  if (record.ends_entity()) {
    entity_ = kind_.create();
    timers_ = {};
    return true;
  }
  timers_.apply(record);
  return std::ranges::all_of(record.event(), [this](auto& event) { return entity_->apply(event); });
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
