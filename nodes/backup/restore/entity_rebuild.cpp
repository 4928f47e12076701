#include "nodes/backup/restore/entity_rebuild.hpp"

#include "actors/runtime/calls/call_retries.hpp"
#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/entities/event_replay.hpp"
#include "actors/runtime/entities/inbox.hpp"
#include "actors/runtime/entities/snapshot_version.hpp"
#include "actors/runtime/time/deadline_table.hpp"
#include "messages/runtime/catalogue.hpp"

#include <algorithm>
#include <utility>

namespace touchline::nodes {

tl::expected<entity_rebuild, std::string> entity_rebuild::begin(std::string address) {
  const auto& kinds = actors::installed_kinds();
  const auto* kind = kinds.find(kind_of(address));
  if (!kind)
    return tl::unexpected{"This program does not support the entity type of " + address
                          + ". Use the version that wrote it."};
  entity_rebuild out;
  out.address_ = std::move(address);
  out.kind_ = kind;
  out.entity_ = kind->create();
  return out;
}

tl::expected<void, std::string> entity_rebuild::add(const Record& x, storage::write_batch& to) {
  actors::handler_call call{address_, actors::load_key(address_)};
  if (const auto applied = actors::apply_records(*kind_, entity_, {&x, 1}, guard_.get(), call);
      !applied)
    return tl::unexpected{
      applied.error().code != DAMAGED
        ? applied.error().text.text()
        : "Record " + std::to_string(x.position()) + " of " + address_
            + " has an event that this program does not recognise. Use the version that wrote it."};
  position_ = x.position();
  if (is_deleted_)
    dropped_until_ms_ = std::max<std::int64_t>(dropped_until_ms_, x.handled_ms());
  is_deleted_ = x.ends_entity();
  timers_.apply(x);
  calls_.apply(x.calls());
  if (is_deleted_)
    calls_ = {};
  const auto& cause = x.cause();
  if (!cause.from().empty())
    handled_[cause.from()] = cause.sequence();
  if (!cause.id().empty())
    to.put_command(address_, cause.id(), position_);
  for (auto& late : x.late_answer())
    to.put_command(address_, late.id(), position_);
  for (int i = 0; i < x.outgoing_size(); ++i)
    sent_[x.outgoing(i).to()] = sequence_of(position_, i);
  return {};
}

tl::expected<void, std::string> entity_rebuild::add_tombstone(const storage::tombstone& x) {
  Record record;
  if (!record.ParseFromString(x.bytes))
    return tl::unexpected{"The tombstone of " + address_ + " is damaged."};
  return begin(address_).map([&](entity_rebuild fresh) {
    *this = std::move(fresh);
    position_ = tombstone_position_ = x.position;
    is_deleted_ = true;
    dropped_until_ms_ = record.handled_ms();
  });
}

void entity_rebuild::put_into(storage::write_batch& to) const {
  EntitySnapshot x;
  x.set_position(position_);
  x.set_version(actors::snapshot_version(*kind_));
  x.set_state(entity_->save());
  timers_.save(x);
  calls_.save(x);
  for (auto& [from, sequence] : handled_) {
    if (actors::is_indexed_sender(from))
      continue;
    auto& mark = *x.add_inbox();
    mark.set_from(from);
    mark.set_sequence(sequence);
  }
  to.put_snapshot(address_, position_, x.SerializeAsString());
  // Stored timers stay due even if this program's entity type no longer handles them.
  const auto deadline_ms
    = kind_->can_handle(actors::deadline_passed_number)
        ? actors::next_deadline_ms(*kind_, entity_->deadline_ms(), timers_, calls_)
        : timers_.deadline_ms();
  actors::stored_deadline{deadline_ms, calls_.has_effects()}.put(address_, to);
}

} // namespace touchline::nodes
