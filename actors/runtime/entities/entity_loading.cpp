// The part of an entity's actor that loads it from its snapshot and records, and writes snapshots.
#include "actors/runtime/entities/entity_actor.hpp"
#include "actors/runtime/entities/event_replay.hpp"
#include "actors/runtime/entities/inbox.hpp"
#include "actors/runtime/entities/snapshot_version.hpp"
#include "messages/runtime/revision.hpp"

namespace touchline::actors {

tl::expected<void, refusal> entity_actor::begin_load() {
  auto found = load_snapshot(*environment_->store, address_, kind_, *entity_,
                             must_rebuild_ ? 0 : any_snapshot_position);
  if (!found)
    return tl::unexpected{std::move(found.error())};
  auto& loaded = *found;
  if (!loaded)
    return {};
  auto& x = loaded->snapshot;
  snapshot_position_ = x.position();
  snapshot_bytes_ = loaded->stored_bytes;
  if (loaded->is_used) {
    position_ = x.position();
    loaded_from_.snapshot_position = position_;
    take_marks_and_timers(x);
    return {};
  }
  outdated_ = std::make_unique<EntitySnapshot>(std::move(x));
  return {};
}

/// These come from the snapshot even if its state does not: a restore can have corrected them.
void entity_actor::take_marks_and_timers(const EntitySnapshot& snapshot) {
  timers_ = {};
  timers_.load(snapshot);
  calls_ = {};
  calls_.apply(snapshot.calls());
  inbox_.clear();
  for (const auto& mark : snapshot.inbox())
    inbox_[mark.from()] = mark.sequence();
}

tl::unexpected<refusal> entity_actor::missing_record(uint64_t position) const {
  return refuse(DAMAGED, "Record " + std::to_string(position) + " of " + address_
                           + " is missing. Restore the data directory from a backup.");
}

tl::expected<bool, refusal> entity_actor::load_step() {
  auto page = read_record_page(*environment_->store, address_, position_ + 1);
  if (!page)
    return tl::unexpected{std::move(page.error())};
  handler_call call{address_, key_, nullptr, this};
  if (auto applied = apply_records(kind_, entity_, page->records, environment_->guard.get(), call);
      !applied)
    return tl::unexpected{std::move(applied.error())};
  loaded_from_.replayed_records += page->records.size();
  for (auto& x : page->records) {
    // A stream that was loaded after a deletion starts after the tombstone.
    if (x.position() != position_ + 1 && position_ != 0 && !ending_)
      return missing_record(position_ + 1);
    position_ = x.position();
    timers_.apply(x);
    if (x.has_calls())
      calls_.apply(x.calls());
    if (!x.cause().from().empty() && !x.cause().id().starts_with(runtime_id_prefix))
      inbox_[x.cause().from()] = x.cause().sequence();
    ending_.reset();
    if (x.ends_entity())
      forget_history(std::move(x));
    else if (outdated_ && outdated_->position() == position_)
      take_marks_and_timers(*outdated_);
  }
  return page->at_end ? end_load().map([] { return true; }) : false;
}

tl::expected<void, refusal> entity_actor::end_load() {
  if (auto checked = apply_tombstone(); !checked)
    return checked;
  if (outdated_ && position_ < outdated_->position())
    return missing_record(position_ + 1);
  handler_guard::run(environment_->guard.get(), {address_, key_, nullptr, this},
                     [this] { derive_from_state(); });
  deadline_ = next_deadline();
  if (std::exchange(outdated_, nullptr) || must_rebuild_)
    report_rebuild();
  must_rebuild_ = false;
  return {};
}

/// Release 0.3.0 would use the new snapshot after a rollback, so it waits for the next record.
void entity_actor::report_rebuild() {
  entity_snapshot out{slot_, incarnation_, {}, true};
  const auto may_write = must_rebuild_ || has_runtime_0_4(environment_->routes->revisions());
  if (may_write && !ending_ && position_ > 0) {
    snapshot_position_ = 0;
    if (const auto bytes = take_snapshot())
      put_idle_snapshot(out.batch, *bytes);
  }
  // Other code can derive another deadline from the same events.
  if ((kind_.has_timers || kind_.can_handle(number_of<DeadlinePassed>)) && !ending_) {
    out.deadline_ms = deadline_.deadline_ms;
    deadline_.put(address_, out.batch);
  }
  environment_->metrics->snapshot_rebuilds->inc();
  send(partition_, std::move(out));
}

/// A long replay gives way to other actors between its steps.
void entity_actor::continue_load() {
  const auto at_end = load_step();
  if (!at_end)
    return fail(at_end.error().code, at_end.error().text.text(), true);
  if (!*at_end)
    return send(caf::actor{this}, load_request{});
  is_loading_ = false;
  for (const auto& request : std::exchange(held_, {}))
    if (!has_failed_)
      request();
}

std::optional<std::string> entity_actor::take_snapshot() {
  if (position_ == snapshot_position_)
    return std::nullopt;
  EntitySnapshot x;
  x.set_position(position_);
  x.set_version(snapshot_version(kind_));
  x.set_state(entity_->save());
  timers_.save(x);
  calls_.save(x);
  for (const auto& [from, sequence] : inbox_) {
    auto* mark = x.add_inbox();
    mark->set_from(from);
    mark->set_sequence(sequence);
  }
  auto bytes = x.SerializeAsString();
  snapshot_position_ = position_;
  snapshot_bytes_ = bytes.size();
  if (bytes.size() > storage::max_value_bytes)
    return std::nullopt;
  return bytes;
}

void entity_actor::put_idle_snapshot(storage::write_batch& batch, const std::string& bytes) const {
  if (environment_->routes->uses_archive())
    batch.put_compressed_snapshot(address_, position_, bytes);
  else
    batch.put_snapshot(address_, position_, bytes);
}

void entity_actor::passivate() {
  entity_passivated last{slot_, incarnation_, {}};
  if (const auto bytes = take_snapshot())
    put_idle_snapshot(last.batch, *bytes);
  send(partition_, std::move(last));
  quit();
}

void entity_actor::write_snapshot() {
  const auto bytes = take_snapshot();
  if (!bytes)
    return;
  entity_snapshot out{slot_, incarnation_, {}};
  out.batch.put_snapshot(address_, position_, *bytes);
  send(partition_, std::move(out));
}

void entity_actor::report_size() {
  send(partition_,
       entity_measured{slot_, incarnation_, entity_->state_message().ByteSizeLong(), loaded_from_});
}

} // namespace touchline::actors
