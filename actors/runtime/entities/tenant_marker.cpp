#include "actors/runtime/entities/tenant_marker.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "messages/runtime/record.pb.h"

namespace touchline::actors {

namespace {

std::string marker_prefix(const std::string& tenant) {
  return std::string{tenant_marker::kind}.append("/").append(tenant).append("/");
}

} // namespace

decided<TenantMarker> tenant_marker::decide(const state&, const TenantMark& message,
                                            const header&) {
  event change;
  change.set_deleted(message.deleted());
  return decision<event>{}.record(std::move(change));
}

void tenant_marker::apply(state& marker, const event& change) {
  marker = change;
}

std::string marker_suffix(const std::string& tenant, uint32_t partition, uint32_t partitions) {
  auto address = marker_prefix(tenant);
  const auto prefix_bytes = address.size();
  for (uint64_t n = 0;; ++n) {
    address.resize(prefix_bytes);
    if (partition_of(address.append(std::to_string(n)), partitions) == partition)
      return address.substr(prefix_bytes);
  }
}

std::string marker_address(const std::string& tenant, uint32_t partition, uint32_t partitions) {
  return marker_prefix(tenant) + marker_suffix(tenant, partition, partitions);
}

storage::result<bool> is_tenant_deleted(const storage::store& from, const std::string& tenant,
                                        uint32_t partition, uint32_t partitions) {
  const auto address = marker_address(tenant, partition, partitions);
  const auto last = from.last_position(address);
  if (!last)
    return tl::unexpected{last.error()};
  if (*last == 0)
    return false;
  return from.read_record(address, *last).map([](const std::optional<std::string>& bytes) {
    Record record;
    TenantMarker marker;
    return bytes && record.ParseFromString(*bytes) && record.event_size() > 0
           && marker.ParseFromString(record.event(0)) && marker.deleted();
  });
}

} // namespace touchline::actors
