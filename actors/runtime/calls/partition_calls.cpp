// The part of a partition that ends calls to deleted entities, and tells the node's dispatcher
// about its entities' effects once they are committed.
#include "actors/runtime/effects/effect_messages.hpp"
#include "actors/runtime/partitions/partition_actor.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/payload.hpp"

namespace touchline::actors {

namespace {

/// A million timers can be due after an outage. They may load so many entities more than
/// clients may.
constexpr size_t extra_own_entities = 2'048;

} // namespace

void partition_actor::deliver_own(const caf::message& content,
                                  std::shared_ptr<const acknowledgement> dropped_call) {
  ++commands_;
  environment_.metrics->commands_in_flight->inc();
  waiting_message message{content, {}, true, 0, {}};
  message.dropped_call = std::move(dropped_call);
  deliver_to_entity(content.get_as<header>(0), std::move(message));
}

/// Clients are refused at a lower number of entities, so they cannot keep timers from firing.
bool partition_actor::has_room_for_own() const {
  return slots_.size() < size_t{2} * options_.max_active_entities + extra_own_entities;
}

/// A deleted entity cannot record a reply. The call stays in the outbox until its caller has
/// recorded the refusal, so that a failover cannot lose it.
void partition_actor::take_dropped(acknowledgement entry) {
  entry.sequence &= ~acknowledgement::dropped_bit;
  const auto call = outbox_.drop(entry.from, entry.to, entry.sequence, false, now_ms());
  if (!call)
    return;
  auto flow = flow_after(call->head);
  flow.set_causation(call->head.causation);
  const auto content = result_command(entry.from, call->head.call, flow, call->head.time_ms,
                                      {call->number, {}, entity_deleted(entry.to)});
  deliver_own(content, std::make_shared<const acknowledgement>(std::move(entry)));
}

void partition_actor::release_calls(in_flight& entry) {
  // The entity may have answered the call before it was deleted. That reply must arrive first.
  if (entry.is_dropped_call && entry.acknowledge
      && outbox_.has_message(entry.address, entry.acknowledge->from, number_of<EntityReply>))
    entry.acknowledge.reset();
  if (const auto& call = entry.dropped_call) {
    outbox_.drop(call->from, call->to, call->sequence, true, now_ms());
    take_acknowledgements({});
  }
  if (!entry.effects)
    return;
  if (!entry.is_record)
    entry.number = 0;
  if (entry.effects->has_calls)
    effect_callers_.insert(entry.address);
  else
    effect_callers_.erase(entry.address);
  if (entry.effects->is_complete)
    unreported_.set(entry.address, 0);
  send(environment_.effects,
       effects_committed{caf::actor{this}, entry.address, std::move(entry.effects)});
}

void partition_actor::take_stored_deadline(const storage::entity_deadline& row) {
  const auto stored = stored_deadline::decode(row.deadline_ms);
  deadlines_.set(row.address, stored.deadline_ms);
  if (!stored.has_effects)
    return;
  effect_callers_.insert(row.address);
  refresh_effects(row.address);
}

void partition_actor::refresh_effects(const std::string& address) {
  const auto* kind = environment_.entities->kinds->find(kind_of(address));
  if (kind
      && (effect_callers_.contains(address) || (kind->has_standing_effect && has_found_standing_)))
    unreported_.set(address, INT64_MIN);
}

/// After a storage error, the next tick looks again.
void partition_actor::find_standing_effects() {
  constexpr size_t page_size = 1'000;
  if (has_found_standing_ || !environment_.runs_effects->load())
    return;
  has_found_standing_ = true;
  for (const auto& kind : environment_.entities->kinds->all())
    for (std::string after; kind.has_standing_effect;) {
      const auto page = environment_.entities->store->addresses(kind.name + '/', after, page_size);
      has_found_standing_ = has_found_standing_ && page;
      if (!page || page->empty())
        break;
      for (const auto& address : *page)
        if (environment_.routes->index_of(address) == index_)
          refresh_effects(address);
      after = page->back();
    }
}

void partition_actor::request_effects() {
  while (!failed_ && has_room_for_own()) {
    const auto due = unreported_.take_due(now_ms(), options_.redelivery_ms);
    if (!due)
      return;
    deliver_own(result_command(due->address, 0, {}, environment_.entities->time->now_ms(), {}));
  }
}

} // namespace touchline::actors
