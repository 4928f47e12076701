#include "nodes/backup/erasure/restored_erasures.hpp"

#include "actors/runtime/entities/erasure_ledger.hpp"
#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/deletion.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/backup/backup_folder.hpp"
#include "nodes/erasure/stored_erasures.hpp"
#include "nodes/erasure/stored_tenant.hpp"
#include "storage/layout.hpp"
#include "storage/streams/record_facts.hpp"

#include <algorithm>
#include <optional>
#include <vector>

namespace touchline::nodes {

namespace {

Record restorers_record(const dated_erasure& x, std::uint32_t message, std::uint64_t position,
                        std::int64_t time_ms) {
  Record record;
  record.set_position(position);
  record.set_handled_ms(time_ms);
  auto& cause = *record.mutable_cause();
  cause.set_message(message);
  cause.set_correlation(x.erasure.subject().id());
  cause.set_time_ms(time_ms);
  return record;
}

storage::result<void> delete_erased_entity(storage::store& from, const std::string& address,
                                           const dated_erasure& x) {
  std::optional<std::int64_t> created_ms;
  std::uint64_t last = 0;
  auto has_ended = false;
  auto read = read_whole_stream(from, address, [&](std::uint64_t at, std::string_view bytes) {
    const auto facts = storage::facts_of(bytes);
    created_ms = created_ms.value_or(facts.handled_ms);
    last = at;
    has_ended = facts.ends_entity;
    return true;
  });
  if (!read || !created_ms || *created_ms > x.rewritten_ms || has_ended)
    return read;
  auto record
    = restorers_record(x, number_of<EntityDelete>, last + 1, actors::system_clock().now_ms());
  record.set_ends_entity(true);
  storage::write_batch batch;
  batch.append(address, record.position(), record.SerializeAsString());
  batch.erase_row(storage::table::snapshots, storage::key_buffer{address}.view());
  batch.clear_deadline(address);
  return from.commit({&batch, 1});
}

} // namespace

erasure_list erasures_after(const erasure_list& all, const BackupHead& newest,
                            std::int64_t moment_ms) {
  auto out = all;
  std::erase_if(out, [&](const auto& x) {
    // The backup has the erasure, so it came first, even if a wrong clock dated it later.
    return std::min<std::int64_t>(x.second.rewritten_ms, date_of(newest) + newest.behind_ms())
             <= moment_ms
           && std::ranges::binary_search(newest.erased(), erasure_hash(x.first));
  });
  return out;
}

storage::result<void> delete_erased_entities(storage::store& from, const erasure_list& applied) {
  for (const auto& [id, x] : applied)
    for (const auto& address : x.erasure.entities())
      if (auto done = delete_erased_entity(from, address, x); !done)
        return done;
  return {};
}

storage::result<void> record_as_complete(storage::store& to, const erasure_list& erasures) {
  if (erasures.empty())
    return {};
  const std::string address{actors::erasure_ledger_address};
  const auto listed = read_erasures(to);
  const auto last = to.last_position(address);
  if (!listed || !last)
    return tl::unexpected{!listed ? listed.error() : last.error()};
  std::map<std::string, ErasureStage> stages;
  for (const auto& x : *listed)
    stages[x.subject().id()] = x.stage();
  std::vector<const dated_erasure*> open;
  for (const auto& [id, x] : erasures)
    if (const auto at = stages.find(id); at == stages.end() || at->second != ERASURE_COMPLETE)
      open.push_back(&x);
  if (open.empty())
    return {};
  std::ranges::stable_sort(open, {}, [](const auto* x) { return x->erasure.ordered_ms(); });
  storage::write_batch batch;
  auto position = *last;
  for (const auto* x : open) {
    // The original time is kept, because it decides which records of older copies are changed.
    const auto time_ms
      = x->rewritten_ms == not_rewritten_ms ? actors::system_clock().now_ms() : x->rewritten_ms;
    ++position;
    auto record = restorers_record(*x, number_of<ErasureAdvance>, position, time_ms);
    const auto& id = x->erasure.subject().id();
    ErasureEvent event;
    *event.mutable_ordered() = x->erasure;
    if (!stages.contains(id))
      record.add_event(event.SerializeAsString());
    event.mutable_advanced()->set_id(id);
    event.mutable_advanced()->set_stage(ERASURE_COMPLETE);
    record.add_event(event.SerializeAsString());
    batch.append(address, position, record.SerializeAsString());
  }
  Erasures state;
  for (const auto& x : *listed)
    if (x.stage() != ERASURE_COMPLETE && !erasures.contains(x.subject().id()))
      *state.add_pending() = x;
  const auto completed = std::ranges::count(*listed, ERASURE_COMPLETE, &Erasure::stage);
  state.set_completed(static_cast<std::uint64_t>(completed) + open.size());
  EntitySnapshot snapshot;
  snapshot.set_position(position);
  snapshot.set_state(state.SerializeAsString());
  batch.put_snapshot(address, position, snapshot.SerializeAsString());
  return to.commit({&batch, 1});
}

} // namespace touchline::nodes
