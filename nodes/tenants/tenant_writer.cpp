#include "nodes/tenants/tenant_writer.hpp"

#include "actors/runtime/identity/identity.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/restore/entity_rebuild.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "nodes/tenants/record_renumbering.hpp"
#include "nodes/tenants/tenant_locks.hpp"

#include <algorithm>

namespace touchline::nodes {

namespace {

/// A token that was revoked after the file was written must not become valid again.
std::vector<std::string> arrival_events_of(const google::protobuf::Message& state, int64_t now_ms) {
  auto events = extension<tenant_rules>().arrival_events(state, now_ms);
  if (const auto* account = dynamic_cast<const actors::IdentityState*>(&state);
      account && !account->grants().empty()) {
    actors::IdentityEvent sign_out;
    sign_out.mutable_revoked();
    events.push_back(sign_out.SerializeAsString());
  }
  return events;
}

/// Entities with undelivered messages come last, because their retries slow down for as long as the
/// receivers are locked.
enum class load_round : uint8_t { privacy, others, senders };

load_round round_of(const std::string& address, const checked_entity& checked) {
  if (extension<tenant_rules>().guards_privacy(kind_of(address)))
    return load_round::privacy;
  return checked.first_undelivered > 0 ? load_round::senders : load_round::others;
}

class record_writer {
public:
  record_writer(league_access& access, actors::client& client, const added_events& surviving,
                const std::string& job, const std::function<bool()>& stop)
    : routes_{access.routes()},
      client_{client},
      surviving_{surviving},
      job_{job},
      stop_{stop},
      batches_(routes_.partitions()) {}

  tenant_outcome write(const tenant_file::entity& entity, const checked_entity& checked,
                       const record_renumbering& numbers) {
    const auto& address = entity.head->address();
    auto rebuilt = entity_rebuild::begin(address);
    if (!rebuilt)
      return refuse(DAMAGED, rebuilt.error());
    auto done = tenant_file::read(entity, [&](Record& record) {
      numbers.renumber(address, record);
      return append(record, *rebuilt);
    });
    if (!done)
      return done;
    if (const auto record = added_record(address, rebuilt->position() + 1,
                                         arrival_events_of(rebuilt->state(), now_ms_));
        !record.event().empty())
      if (done = append(record, *rebuilt); !done)
        return done;
    auto& batch = batch_of(address);
    rebuilt->put_into(batch);
    if (checked.first_undelivered > 0)
      batch.set_outbox(address, numbers.position(address, checked.first_undelivered));
    for (const auto& bytes : entity.head->dead_letter()) {
      DeadLetter letter;
      letter.ParseFromString(bytes);
      numbers.renumber(letter);
      batch.put_dead_letter(letter.id(), letter.SerializeAsString());
    }
    return {};
  }

  /// An empty record lets a deleted entity be created again, such as a season that began after the
  /// file was written.
  tenant_outcome revive(const std::string& address, uint64_t tombstone) {
    auto rebuilt = entity_rebuild::begin(address);
    if (!rebuilt)
      return refuse(DAMAGED, rebuilt.error());
    const auto record = added_record(address, tombstone + 1, {});
    auto done = append(record, *rebuilt);
    if (done && !record.event().empty())
      rebuilt->put_into(batch_of(address));
    return done;
  }

  tenant_outcome flush() {
    for (uint32_t partition = 0; partition < batches_.size(); ++partition)
      if (auto done = send(partition); !done)
        return done;
    return {};
  }

private:
  Record added_record(const std::string& address, uint64_t position,
                      const std::vector<std::string>& events) const {
    auto record = record_of_load(position, job_, now_ms_);
    record.mutable_event()->Add(events.begin(), events.end());
    if (const auto more = surviving_.find(address); more != surviving_.end())
      record.mutable_event()->Add(more->second.begin(), more->second.end());
    return record;
  }

  storage::write_batch& batch_of(const std::string& address) {
    return batches_[routes_.index_of(address)];
  }

  /// A full batch is sent before the next record, so an entity's snapshot is always in the same
  /// batch as its last record. A partition recognises a repeated batch by its records.
  tenant_outcome append(const Record& record, entity_rebuild& to) {
    auto& batch = batch_of(to.address());
    if (batch.size_bytes() >= load_batch_bytes)
      if (auto done = send(routes_.index_of(to.address())); !done)
        return done;
    if (const auto added = to.add(record, batch); !added)
      return refuse(DAMAGED, added.error());
    batch.append(to.address(), record.position(), record.SerializeAsString());
    return {};
  }

  tenant_outcome send(uint32_t partition) {
    const auto batch = std::exchange(batches_[partition], {});
    if (batch.empty())
      return {};
    if (const auto& error = batch.error())
      return tl::unexpected{actors::to_refusal(*error)};
    TenantLoad message;
    message.set_loader(actors::loader_key(partition, routes_.partitions()));
    message.set_job(job_);
    message.set_batch(batch.encode());
    const auto reply = client_.ask_until(load_command_id(), std::move(message), stop_);
    if (!reply)
      return refuse(UNAVAILABLE, "The program was stopped.");
    if (!reply->ok())
      return refuse(reply->code, reply->text);
    return {};
  }

  const actors::router& routes_;
  actors::client& client_;
  const added_events& surviving_;
  const std::string& job_;
  const std::function<bool()>& stop_;
  const int64_t now_ms_ = actors::system_clock().now_ms();
  std::vector<storage::write_batch> batches_;
};

} // namespace

Record record_of_load(uint64_t position, const std::string& job, int64_t now_ms) {
  Record record;
  record.set_position(position);
  record.set_handled_ms(now_ms);
  record.set_node(std::string{actors::loaded_record_node});
  auto& cause = *record.mutable_cause();
  cause.set_message(number_of<TenantLoad>);
  cause.set_correlation(job);
  cause.set_time_ms(now_ms);
  return record;
}

tenant_outcome write_tenant_records(league_access& access, actors::client& client,
                                    const tenant_file& file, const checked_entities& checked,
                                    const added_events& surviving, const std::string& job,
                                    const std::function<bool()>& stop) {
  std::map<std::string, uint64_t> tombstones;
  for (const auto& tenant : file.tenants()) {
    auto found = tombstones_of_tenant(access.store(), tenant);
    if (!found)
      return tl::unexpected{actors::to_refusal(found.error())};
    tombstones.merge(*found);
  }
  const record_renumbering numbers{file, checked, tombstones};
  record_writer writer{access, client, surviving, job, stop};
  for (const auto& [address, position] : tombstones)
    if (file.covers(address) && !file.entities().contains(address))
      if (auto done = writer.revive(address, position); !done)
        return done;
  for (const auto round : {load_round::privacy, load_round::others, load_round::senders}) {
    for (const auto& [address, entity] : file.entities())
      if (const auto& found = checked.at(address); round_of(address, found) == round)
        if (auto done = writer.write(entity, found, numbers); !done)
          return done;
    if (auto done = writer.flush(); !done)
      return done;
  }
  return {};
}

} // namespace touchline::nodes
