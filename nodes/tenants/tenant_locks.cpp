#include "nodes/tenants/tenant_locks.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "touchline/signing.hpp"

namespace touchline::nodes {

tl::expected<std::vector<TenantLocks::Lock>, refusal> read_locks_of(
  league_access& access, const std::vector<std::string>& tenants) {
  actors::client client{access.system(), access.routes(), actors::system_clock(), access.sending()};
  const auto partitions = access.routes().partitions();
  std::vector<TenantLocks::Lock> found;
  for (uint32_t partition = 0; partition < partitions; ++partition) {
    TenantLocksGet question;
    question.set_loader(actors::loader_key(partition, partitions));
    const auto reply = client.ask(load_command_id(), question);
    // A node of an earlier release has no loader, and its cluster no locks.
    if (reply.code == INVALID_ARGUMENT || reply.code == UNSUPPORTED)
      continue;
    if (!reply.ok())
      return refuse(reply.code, reply.text);
    TenantLocks locks;
    locks.ParseFromString(reply.body);
    for (const auto& tenant : tenants)
      if (const auto* lock = actors::find_lock(locks, tenant))
        found.push_back(*lock);
  }
  return found;
}

tenant_outcome check_not_loading(const storage::store& from, std::string_view tenant) {
  const auto is_loading = tenant.empty() ? false : actors::is_tenant_loading(from, tenant);
  if (!is_loading)
    return tl::unexpected{actors::to_refusal(is_loading.error())};
  if (*is_loading)
    return tl::unexpected{actors::tenant_locked(std::string{tenant})};
  return {};
}

tenant_outcome set_locks(actors::client& client, uint32_t partitions, TenantLock lock) {
  tenant_outcome result;
  for (const auto wants_first : {false, true}) {
    for (uint32_t partition = 0; partition < partitions && result; ++partition) {
      if ((actors::loader_address(partition, partitions) == actors::first_loader_address)
          != wants_first)
        continue;
      lock.set_loader(actors::loader_key(partition, partitions));
      client.post(load_command_id(), lock, [&result](const answer& reply) {
        if (!reply.ok())
          result = refuse(reply.code, reply.text);
      });
    }
    client.finish();
  }
  return result;
}

std::string load_command_id() {
  constexpr size_t id_bytes = 16;
  return "load/" + random_hex(id_bytes);
}

} // namespace touchline::nodes
