// The part of an entity's actor that deletes it, and that answers for it afterwards.
#include "actors/runtime/entities/entity_actor.hpp"
#include "actors/runtime/entities/tenant_marker.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/account_refusals.hpp"
#include "messages/runtime/catalogue.hpp"

#include <algorithm>

namespace touchline::actors {

refusal entity_deleted(const std::string& address) {
  return {NOT_FOUND, phrase("runtime.entity-deleted",
                            "{address} has been deleted and can no longer be changed.",
                            {{"address", address}})};
}

tl::expected<encoded_decision, refusal> entity_actor::decide_deletion(
  const header& head, const google::protobuf::Message& body) {
  constexpr auto number = number_of<EntityDelete>;
  const auto has_handler = std::ranges::count(kind_.handles, number) > 0;
  const auto* context = catalogue_data::context_of_kind(kind_.name);
  if (!has_handler && context && context->is_built_in)
    return refuse(INVALID_ARGUMENT, address_ + " is part of the runtime and cannot be deleted.");
  if (position_ == 0)
    return refuse(NOT_FOUND, "There is no entity " + address_ + '.');
  auto decided = has_handler ? entity_->decide(head, number, body) : encoded_decision{};
  if (decided)
    decided->ends_entity = true;
  return decided;
}

void entity_actor::become_deleted(Record ending) {
  entity_ = kind_.create();
  forget_history(std::move(ending));
}

void entity_actor::forget_history(Record ending) {
  position_ = snapshot_position_ = ending.position();
  ending.clear_event();
  ending.clear_outgoing();
  ending_ = std::move(ending);
  timers_ = {};
  calls_ = {};
  cached_ = {};
  inbox_.clear();
  recent_order_.clear();
  recent_.clear();
}

/// The tombstone may be written while the stream is being read, so it is read afterwards.
tl::expected<void, refusal> entity_actor::apply_tombstone() {
  const auto stored = environment_->store->read_tombstone(address_);
  if (!stored)
    return tl::unexpected{to_refusal(stored.error())};
  const auto& tombstone = *stored;
  if (!tombstone || tombstone->position < position_)
    return {};
  Record ending;
  if (!ending.ParseFromString(tombstone->bytes))
    return refuse(DAMAGED, "The tombstone of " + address_
                             + " cannot be parsed. Restore the data directory from a backup.");
  ending.set_position(tombstone->position);
  become_deleted(std::move(ending));
  return {};
}

/// A load or restore continues the stream without this actor, which may still be in memory.
tl::expected<void, refusal> entity_actor::reactivate_if_loaded() {
  const auto last = environment_->store->last_position(address_);
  if (!last)
    return tl::unexpected{to_refusal(last.error())};
  if (*last <= position_)
    return {};
  ending_.reset();
  position_ = snapshot_position_ = 0;
  auto at_end = begin_load().map([] { return false; });
  while (at_end && !*at_end)
    at_end = load_step();
  return at_end.map([](bool) {});
}

/// Only an entity without records, or a deleted one, asks: the others are deleted one by one.
tl::expected<std::optional<refusal>, refusal> entity_actor::deletion_refusal(
  uint32_t number) const {
  const auto& routes = *environment_->routes;
  if (const auto tenant = policy().tenant_of(address_); !tenant.empty() && routes.uses_archive()) {
    const auto is_deleted = is_tenant_deleted(*environment_->store, tenant,
                                              routes.index_of(address_), routes.partitions());
    if (!is_deleted)
      return tl::unexpected{to_refusal(is_deleted.error())};
    if (*is_deleted)
      return refusal{NOT_FOUND, policy().deleted_tenant_text(tenant)};
  }
  if (ending_ && kind_.name == "identity")
    return account_deleted(address_.substr(kind_.name.size() + 1), number);
  return ending_ ? std::optional{entity_deleted(address_)} : std::nullopt;
}

bool entity_actor::is_gone(const header& head, uint32_t number) {
  if ((position_ > 0 && !ending_)
      || (head.call == 0 && catalogue_data::find(number)->mode == message_mode::read))
    return false;
  const auto found = deletion_refusal(number);
  const auto why = found.value_or(std::nullopt);
  if (found && !why)
    return false;
  const auto& reason = why ? *why : found.error();
  if (!head.from_outside())
    // After a storage error the message is not acknowledged, so its sender delivers it again.
    respond(found ? outcome_kind::dropped : outcome_kind::out_of_order,
            {{}, OK, {}, {}, position_, true});
  else if (found && number == number_of<DeadlinePassed> && head.dead_letter.empty())
    respond(outcome_kind::answered, {{}, OK, {}, {}, position_, true});
  else
    respond(outcome_kind::answered, {{}, reason.code, reason.text, {}, position_, false});
  return true;
}

} // namespace touchline::actors
