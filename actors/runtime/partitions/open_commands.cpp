#include "actors/runtime/partitions/open_commands.hpp"

#include "actors/runtime/entities/entity_actor.hpp"

namespace touchline::actors {

std::optional<refusal> open_commands::check_room(uint32_t number, size_t active_entities) const {
  if (size_ >= options_.max_in_flight_commands
      || active_entities >= size_t{2} * options_.max_active_entities)
    return refusal{OVERLOADED, "Too many commands are in progress. Retry in a few seconds."};
  if (!is_read_message(number) && outbox_.size() >= options_.max_outbox_messages)
    return refusal{OVERLOADED,
                   "Too many messages are waiting to be delivered. Retry in a few seconds."};
  return std::nullopt;
}

void open_commands::accept() {
  ++size_;
  metrics_.commands_in_flight->inc();
}

void open_commands::answer_now(outside_caller& from, answer reply) {
  --size_;
  metrics_.commands_in_flight->dec();
  from.answer_with(std::move(reply));
}

void open_commands::refuse(waiting_message& message, const refusal& why) {
  if (message.from_outside)
    answer_now(message.from, plain_answer(message.head().id, why));
}

void open_commands::count(uint32_t number, const answer& reply) {
  if (reply.repeated)
    metrics_.duplicates->inc();
  else if (reply.ok())
    metrics_.handled[number - 1]->inc();
  else
    metrics_.refused[number - 1]->inc();
}

void open_commands::release(pending_outcome& entry) {
  if (entry.number != 0)
    count(entry.number, entry.reply);
  if (entry.from_outside && entry.deferred)
    defer(entry.address, entry.reply.id, std::move(entry.from));
  else if (entry.from_outside)
    answer_or_hold(entry.address, std::move(entry.from), std::move(entry.reply));
  for (const auto& late : entry.late_answers)
    for (auto& from : deferred_.take(entry.address, late.id))
      answer_or_hold(entry.address, std::move(from), late);
  if (!entry.ends_entity)
    return;
  const auto why = entity_deleted(entry.address);
  for (auto& [id, from] : deferred_.take_of(entry.address))
    answer_now(from, plain_answer(id, why, entry.position));
}

/// A gateway's clients read what they wrote at once, and often from another entity: a result goes
/// to the fixture manager, but the table comes from the stats manager.
void open_commands::answer_or_hold(const std::string& address, outside_caller from, answer reply) {
  if (!outbox_.is_telling(address, reply.id))
    return answer_now(from, std::move(reply));
  const auto id = reply.id;
  held_.keep(address, id, {std::move(from), std::move(reply)}, tick_after(max_held_answer_ms));
}

void open_commands::defer(const std::string& address, const std::string& id, outside_caller from) {
  constexpr int64_t longest_ms = 60'000;
  deferred_.keep(address, id, std::move(from), tick_after(longest_ms));
}

uint64_t open_commands::tick_after(int64_t delay_ms) const {
  return ticks_ + static_cast<uint64_t>(delay_ms / options_.tick_ms) + 1;
}

void open_commands::release_held(const std::string& address, const std::string& flow) {
  for (auto& held : held_.take(address, flow))
    answer_now(held.from, std::move(held.reply));
}

void open_commands::tick() {
  ++ticks_;
  for (auto& [id, x] : held_.take_late(ticks_)) {
    metrics_.early_answers->inc();
    answer_now(x.from, std::move(x.reply));
  }
  for (auto& [id, from] : deferred_.take_late(ticks_)) {
    const auto text
      = "The command " + id
        + " is still in progress. Send it again with the same id to wait for the result.";
    answer_now(from, plain_answer(id, {UNAVAILABLE, text}));
  }
}

void open_commands::refuse_all(const refusal& why) {
  for (auto& [id, from] : deferred_.take_all())
    from.refuse(id, why);
  for (auto& [id, x] : held_.take_all())
    x.from.answer_with(std::move(x.reply));
}

} // namespace touchline::actors
