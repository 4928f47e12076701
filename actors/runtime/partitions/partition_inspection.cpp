// How a partition handles an operator's questions and requests.
#include "actors/runtime/partitions/partition_actor.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"

#include <spdlog/spdlog.h>

namespace touchline::actors {

/// Until the partition is open, the store may lack what an earlier incarnation committed.
caf::result<entity_rows> partition_actor::rows(const entity_rows_query& query) const {
  if (!open_)
    return caf::make_error(caf::sec::runtime_error, "the partition is not open yet");
  return entities_.rows(query);
}

caf::result<load_rows> partition_actor::loads(const load_query& query) {
  if (!open_)
    return caf::make_error(caf::sec::runtime_error, "the partition is not open yet");
  std::vector<caf::actor> to_measure;
  auto out = entities_.loads(query, to_measure);
  for (const auto& entity : to_measure)
    send(entity, measure_request{});
  return out;
}

void partition_actor::take_measurement(const entity_measured& measured) {
  auto* x = entities_.find(measured.slot, measured.incarnation);
  if (!x)
    return;
  x->state_bytes = measured.state_bytes;
  if (std::exchange(x->is_restarting, false))
    environment_.failures->note_restart(x->address, measured.loaded_from);
}

answer partition_actor::restart_entity_now(const restart_request& request) {
  const auto& address = request.address;
  auto* x = entities_.find(address);
  // An actor that has just moved is not in memory until its next message.
  if (!x && request.is_fault && open_ && !redaction_.is_running() && !loads_.is_writing()) {
    const auto* kind = scope_.kinds.find(kind_of(address));
    if (!kind || scope_.store.last_position(address).value_or(0) == 0)
      return plain_answer({},
                          {NOT_FOUND, "There is no actor " + address + ". Run `top` to find one."});
    x = &activate(address, *kind);
  }
  if (!x || !x->actor)
    return plain_answer(
      {}, {NOT_FOUND, address + " is not running. It will be activated by its next message."});
  // What it has sent before its end comes first.
  x->ended_by = request.is_fault ? forced_end::fault : forced_end::restart;
  send_exit(x->actor, caf::exit_reason::kill);
  return plain_answer({}, {OK, {}}, x->position);
}

answer partition_actor::passivate_now(const std::string& address) {
  auto* x = entities_.find(address);
  if (!x)
    return plain_answer({}, {NOT_FOUND, address + " is not in memory."});
  if (!passivate(*x))
    return plain_answer({}, {UNAVAILABLE, address + " is busy. Try again."});
  return plain_answer({}, {OK, {}}, x->position);
}

uint64_t partition_actor::snapshot_entities() {
  uint64_t asked = 0;
  for (auto& [id, x] : entities_.slots())
    if (x.state == slot_state::running && x.actor) {
      send(x.actor, snapshot_request{});
      ++asked;
    }
  return asked;
}

void partition_actor::inject_fault(const std::string& address) {
  if (address.empty())
    fail_upward(UNAVAILABLE, "Partition " + std::to_string(scope_.index)
                               + " failed because a fault was injected.");
  else if (const auto* x = entities_.find(address))
    send_exit(x->actor, caf::exit_reason::kill);
}

caf::response_promise partition_actor::drop_dead_letter(const std::string& id) {
  auto promise = make_response_promise();
  // The rewritten letter would come back after it was dropped.
  if (redaction_.is_running() && id.starts_with(redaction_.address())) {
    promise.deliver(
      plain_answer(id, {UNAVAILABLE, "The dead letter is being rewritten. Retry shortly."}));
    return promise;
  }
  const auto found = scope_.store.read_dead_letter(id);
  if (!found || !*found) {
    const auto why = found ? refusal{NOT_FOUND, "There is no dead letter " + id + "."}
                           : to_refusal(found.error());
    promise.deliver(plain_answer(id, why));
    return promise;
  }
  storage::write_batch batch;
  batch.erase_dead_letter(id);
  pending_outcome entry;
  entry.from_outside = true;
  entry.reply.id = id;
  entry.settled_letter = id;
  entry.from.promise = promise;
  commands_.accept();
  spdlog::info("dead letter {} was dropped", id);
  outcomes_.add(std::move(entry), std::move(batch));
  return promise;
}

activity partition_actor::current_activity(activity_query query) {
  awaited_flows::progress last{entities_.handled(), commits_.last()};
  auto quiet = open_ && entities_.waiting() == 0 && outcomes_.empty() && !commits_.has_backlog()
               && outbox_.size() == 0 && !is_waking_;
  if (query.begun_until_ms != 0) {
    last = awaited_.last_of(query.begun_until_ms, last);
    // A message that waits here for its entity is still in the outbox of its sender.
    quiet = open_ && !outcomes_.has_outcome_until(last.ticket)
            && !outbox_.has_flow_until(query.begun_until_ms);
  }
  if (!query.waits_for_store)
    return {quiet, last.handled, entities_.size()};
  // The caller wants to read the results, so they have to reach the store.
  if (quiet)
    commits_.hurry_records_until(last.ticket);
  return {quiet && !commits_.has_record_until(last.ticket), last.handled, entities_.size()};
}

} // namespace touchline::actors
