#include "actors/runtime/partitions/tenant_loads.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/deletion.hpp"
#include "messages/runtime/revision.hpp"

#include <algorithm>
#include <map>

namespace touchline::actors {

namespace {

using storage::table;
using load_operation = storage::write_batch::operation;

constexpr std::array loaded_tables{table::streams, table::snapshots,    table::commands,
                                   table::outbox,  table::dead_letters, table::deadlines};

std::string loaded_address(const storage::write_batch& batch, const load_operation& operation) {
  const auto name = storage::split_key(batch.key(operation)).name;
  return std::string{operation.where == table::dead_letters ? name.substr(0, name.rfind('@'))
                                                            : name};
}

/// The value of an outbox mark or a deadline.
uint64_t loaded_number(const storage::write_batch& batch, const load_operation& operation) {
  const auto value
    = storage::open_value(operation.where, batch.key(operation), batch.value(operation))
        .value_or("");
  return value.size() == storage::position_bytes ? storage::read_big_endian(value) : 0;
}

/// The first position that a batch appends to each entity that it touches; 0 for none.
tl::expected<std::map<std::string, uint64_t>, refusal> first_loaded_positions(
  const storage::write_batch& batch) {
  std::map<std::string, uint64_t> first;
  std::map<std::string, uint64_t> last;
  for (const auto& operation : batch.operations()) {
    const auto is_record = operation.where == table::streams;
    if (std::ranges::count(loaded_tables, operation.where) == 0
        || is_record != (operation.what == load_operation::verb::append))
      return refuse(INVALID_ARGUMENT, "The batch has an operation that a load cannot use.");
    const auto address = loaded_address(batch, operation);
    auto& begin = first[address];
    if (!is_record)
      continue;
    const auto position = storage::read_big_endian(storage::split_key(batch.key(operation)).suffix);
    if (begin == 0)
      begin = position;
    else if (position != last[address] + 1)
      return refuse(INVALID_ARGUMENT, "The batch has a gap in the records of " + address + '.');
    last[address] = position;
  }
  return first;
}

/// The position that the next record of a stream follows.
storage::result<uint64_t> end_of_stream(const storage::store& from, const std::string& address) {
  auto last = from.last_position(address);
  if (!last || *last > 0)
    return last;
  return from.read_tombstone(address).map(
    [](const std::optional<storage::tombstone>& x) { return x ? x->position : 0; });
}

} // namespace

storage::result<void> tenant_loads::recover() {
  loader_address_ = loader_address(scope_.index, scope_.routes.partitions());
  return read_tenant_locks(scope_.store, loader_address_).map([this](TenantLocks stored) {
    locks_ = std::move(stored);
  });
}

void tenant_loads::note_record(const pending_outcome& entry) {
  if (entry.number == number_of<TenantLock> && is_loader(entry.address) && entry.reply.ok())
    locks_.ParseFromString(entry.reply.body);
}

const TenantLocks::Lock* tenant_loads::lock_of(const std::string& address) const {
  return find_lock(locks_, policy().tenant_of(address));
}

load_verdict tenant_loads::screen(const header& head, waiting_message& message) {
  const auto number = number_of_message(message.content);
  load_verdict out;
  if (number == number_of<TenantLock> && !scope_.routes.uses_archive()) {
    out.refused = needs_finished_upgrade("loading");
  } else if (number == number_of<TenantLoad> && is_loader(head.to)) {
    const auto& load = dynamic_cast<const TenantLoad&>(*body_of_message(message.content));
    out.refused = begin(head.id, load, message.from, out.to_unload);
    out.is_taken = true;
  } else if (!locks_.locks().empty()) {
    const auto* lock = lock_of(head.to);
    // A batch in flight belongs to the load that held the lock before.
    const auto lets_deletion_in = lock && lock->stage() == LOAD_CLEARING && !load_;
    const auto is_of_deletion
      = !message.from_outside || number == number_of<EntityDelete> || message.dropped_call;
    if (lock && !(lets_deletion_in && is_of_deletion))
      out.refused = tenant_locked(lock->tenant());
  }
  out.is_taken = out.is_taken || out.refused;
  return out;
}

std::optional<refusal> tenant_loads::begin(const std::string& id, const TenantLoad& message,
                                           outside_caller& from,
                                           std::vector<std::string>& to_unload) {
  if (load_)
    return refusal{UNAVAILABLE, "Another batch of records is being written. Retry shortly."};
  auto batch = storage::write_batch::decode(message.batch());
  if (!batch)
    return refusal{INVALID_ARGUMENT, "The batch of records cannot be decoded."};
  const auto is_new = check(*batch, message.job(), to_unload);
  if (!is_new)
    return is_new.error();
  pending_load load{.id = id, .from = std::move(from)};
  if (*is_new) {
    for (const auto& operation : batch->operations()) {
      const auto is_put = operation.what == load_operation::verb::put;
      if (is_put && operation.where == table::outbox)
        load.marks.push_back({loaded_address(*batch, operation), loaded_number(*batch, operation)});
      else if (is_put && operation.where == table::deadlines)
        load.deadlines.push_back(
          {loaded_address(*batch, operation), loaded_number(*batch, operation)});
      else if (is_put && operation.where == table::snapshots)
        load.entities.push_back(loaded_address(*batch, operation));
    }
  }
  load.ticket = commits_.last() + (*is_new ? 2 : 1);
  load_ = std::move(load);
  if (*is_new)
    commits_.submit(std::move(*batch));
  commits_.submit_barrier();
  return std::nullopt;
}

/// False for a batch that is in the store already, because its answer was lost.
tl::expected<bool, refusal> tenant_loads::check(const storage::write_batch& batch,
                                                const std::string& job,
                                                std::vector<std::string>& to_unload) const {
  const auto first = first_loaded_positions(batch);
  if (!first)
    return tl::unexpected{first.error()};
  auto is_new = true;
  for (const auto& [address, position] : *first) {
    const auto* lock = lock_of(address);
    if (!lock || lock->job() != job || lock->stage() != LOAD_WRITING)
      return tl::unexpected{load_superseded()};
    if (position == 0 || !scope_.owns(address))
      return refuse(INVALID_ARGUMENT, "The batch cannot write " + address + " in this partition.");
    if (entities_.contains(address)) {
      to_unload.push_back(address);
      continue;
    }
    const auto end = end_of_stream(scope_.store, address);
    if (!end)
      return tl::unexpected{to_refusal(end.error())};
    if (position > *end + 1)
      return refuse(CONFLICT, "The batch does not continue the records of " + address + '.');
    is_new = is_new && position == *end + 1;
  }
  if (!to_unload.empty())
    return refuse(UNAVAILABLE, "An entity of the batch is still in memory. Retry shortly.");
  return is_new;
}

void tenant_loads::refuse_all(const refusal& why) {
  if (load_)
    load_->from.refuse(load_->id, why);
}

} // namespace touchline::actors
