#include "actors/runtime/entities/tenant_loader.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "messages/runtime/revision.hpp"

#include <algorithm>

namespace touchline::actors {

decided<TenantLocks> tenant_loader::decide(const state& locks, const TenantLock& message,
                                           const header& head) {
  if (message.job().empty() || message.tenants().empty()
      || std::ranges::count(message.tenants(), std::string{}) > 0)
    return refuse(INVALID_ARGUMENT, "A lock needs a job and at least one tenant.");
  if (!head.allows(message.file_revision()))
    return tl::unexpected{needs_finished_upgrade("loading this file")};
  const auto announces
    = head.to == first_loader_address && allows(head, added_in(*TenantReplaced::descriptor()));
  decision<event> result;
  event after;
  for (const auto& lock : locks.locks())
    if (std::ranges::count(message.tenants(), lock.tenant()) == 0)
      *after.add_locks() = lock;
  for (const auto& tenant : message.tenants()) {
    const auto* held = find_lock(locks, tenant);
    const auto is_lost = held ? held->job() != message.job() : message.stage() == LOAD_WRITING;
    if (is_lost && message.stage() != LOAD_CLEARING)
      return tl::unexpected{load_superseded()};
    if (message.stage() == LOAD_UNLOCKED) {
      if (announces && held && held->stage() == LOAD_WRITING) {
        TenantReplaced notice;
        notice.set_tenant(tenant);
        result.send(std::move(notice));
      }
      continue;
    }
    auto& lock = *after.add_locks();
    lock.set_tenant(tenant);
    lock.set_job(message.job());
    lock.set_stage(message.stage());
    lock.set_checksum(message.checksum());
  }
  if (after.locks_size() > max_locked_tenants)
    return refuse(TOO_LARGE, "At most " + std::to_string(max_locked_tenants)
                               + " keys can be loaded at a time. Finish the other loads first.");
  result.answer_with(after);
  return std::move(result.record(std::move(after)));
}

decided<TenantLocks> tenant_loader::decide(const state& locks, const TenantLocksGet&,
                                           const header&) {
  return decision<event>{}.answer_with(locks);
}

decided<TenantLocks> tenant_loader::decide(const state&, const TenantLoad&, const header& head) {
  return refuse(INVALID_ARGUMENT, head.to + " is not the loader of its partition.");
}

decided<TenantLocks> tenant_loader::decide(const state& locks, const EntityRedact&,
                                           const header& head) {
  return decide(locks, TenantLoad{}, head);
}

void tenant_loader::apply(state& locks, const event& after) {
  locks = after;
}

std::string loader_address(uint32_t partition, uint32_t partitions) {
  return address_in_partition(tenant_loader::kind, partition, partitions);
}

std::string loader_key(uint32_t partition, uint32_t partitions) {
  return loader_address(partition, partitions).substr(tenant_loader::kind.size() + 1);
}

storage::result<TenantLocks> read_tenant_locks(const storage::store& from,
                                               const std::string& address) {
  const auto last = from.last_position(address);
  if (!last)
    return tl::unexpected{last.error()};
  TenantLocks locks;
  for (auto position = *last; position > 0; --position) {
    const auto stored = from.read_record(address, position);
    if (!stored)
      return tl::unexpected{stored.error()};
    Record record;
    if (record.ParseFromString(stored->value_or("")) && record.event_size() > 0
        && locks.ParseFromString(record.event(0)))
      break;
  }
  return locks;
}

bool is_placeholder(const Record& record) {
  return record.cause().message() == number_of<TenantLoad> && record.event().empty();
}

const TenantLocks::Lock* find_lock(const TenantLocks& locks, std::string_view tenant) {
  const auto at = std::ranges::find(locks.locks(), tenant, &TenantLocks::Lock::tenant);
  return at == locks.locks().end() ? nullptr : &*at;
}

storage::result<bool> is_tenant_loading(const storage::store& from, std::string_view tenant) {
  return read_tenant_locks(from, std::string{first_loader_address})
    .map([tenant](const TenantLocks& locks) { return find_lock(locks, tenant) != nullptr; });
}

/// Not UNAVAILABLE, which clients would retry and count against the partition's health.
refusal tenant_locked(const std::string& tenant) {
  return {CONFLICT, phrase("load.in-progress",
                           "The data of \"{key}\" is being loaded. Try again in a few minutes. If "
                           "the load was interrupted, load the file again.",
                           {{"key", tenant}})};
}

refusal load_superseded() {
  return {CONFLICT, phrase("load.superseded", "Another load with the same key has started.")};
}

} // namespace touchline::actors
