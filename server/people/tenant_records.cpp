#include "server/people/tenant_records.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "nodes/erasure/parallel_scan.hpp"
#include "server/people/people_view.hpp"

namespace touchline::people {

namespace {

using entity_versions = decltype(tenant_records::versions);

/// An entity's version is the hash of its rows, plus those of its remains.
tl::expected<entity_versions, refusal> read_versions(const std::string& tenant,
                                                     const nodes::tenant_entities& stored,
                                                     view_reader* views) {
  entity_versions out;
  const auto note = [&out](const server::PeopleRow& row) {
    out[row.address()] = row.hash();
    return true;
  };
  if (views)
    if (auto done = views->each(server::people_view,
                                {.prefix = {tenant, "entity"}, .limit = max_page_rows}, note);
        !done)
      return tl::unexpected{std::move(done.error())};
  const std::hash<std::string> hash;
  for (const auto& [address, remains] : stored) {
    auto& version = out[address];
    if (!remains.tombstone.empty() && (version || (views && !views->is_incomplete())))
      version = version.value_or(0) + hash(remains.tombstone);
    for (const auto& letter : remains.dead_letters)
      if (version)
        *version += hash(letter);
  }
  return out;
}

} // namespace

tl::expected<bool, refusal> tenant_records::update(const std::string& tenant,
                                                   const storage::store& from, view_reader* views) {
  auto stored = nodes::entities_of_tenant(from, tenant).map_error(actors::to_refusal);
  auto current = stored.and_then([&](const auto& x) { return read_versions(tenant, x, views); });
  if (!current)
    return tl::unexpected{std::move(current.error())};
  std::set<std::string> changed;
  for (const auto& [address, version] : std::exchange(versions, std::move(*current)))
    if (!version || !versions.contains(address) || versions[address] != version) {
      changed.insert(address);
      entities.erase(address);
    }
  traces.remove(changed);
  nodes::tenant_entities unread;
  for (const auto& [address, version] : versions)
    if (!entities.contains(address))
      unread[address] = std::move((*stored)[address]);
  std::mutex mutex;
  const auto read = [&](const auto& entity, size_t) -> tl::expected<void, refusal> {
    const auto& [address, remains] = entity;
    const auto& version = versions.at(address);
    // The version of an entity with remains is not that of its rows, so it is read from the store.
    auto viewed
      = views && version ? server::viewed_people(*views, tenant, address, *version) : std::nullopt;
    auto found = viewed ? std::move(*viewed) : server::read_entity_people(from, address, remains);
    if (!found)
      return tl::unexpected{std::move(found.error())};
    const std::lock_guard guard{mutex};
    traces.add(address, found->traces());
    found->clear_traces();
    entities[address] = std::move(*found);
    changed.insert(address);
    return {};
  };
  if (auto done = nodes::scan_in_parallel(unread, read); !done)
    return tl::unexpected{std::move(done.error())};
  if (!changed.empty())
    traces.prune();
  return !changed.empty();
}

} // namespace touchline::people
