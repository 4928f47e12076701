#include "nodes/backup/restore/restored_markers.hpp"

#include "actors/runtime/entities/tenant_marker.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/erasure/stored_tenant.hpp"

#include <map>
#include <string>

namespace touchline::nodes {

namespace {

struct tenant_mark {
  std::int64_t time_ms = 0;
  bool is_deleted = false;
};

/// By tenant. The markers for an earlier number of partitions are not kept up to date.
storage::result<std::map<std::string, tenant_mark>> newest_marks(const storage::store& store) {
  constexpr std::size_t page_size = 1'024;
  const auto prefix = std::string{actors::tenant_marker::kind} + '/';
  std::map<std::string, tenant_mark> out;
  for (std::string after;;) {
    const auto page = store.addresses(prefix, after, page_size);
    if (!page)
      return tl::unexpected{page.error()};
    if (page->empty())
      return out;
    for (const auto& address : *page) {
      auto& newest = out[address.substr(prefix.size(), address.rfind('/') - prefix.size())];
      const auto read = read_whole_stream(store, address, [&](auto, std::string_view bytes) {
        Record record;
        TenantMarker marker;
        if (record.ParseFromString(std::string{bytes}) && record.event_size() > 0
            && marker.ParseFromString(record.event(0)) && record.handled_ms() >= newest.time_ms)
          newest = {record.handled_ms(), marker.deleted()};
        return true;
      });
      if (!read)
        return tl::unexpected{read.error()};
    }
    after = page->back();
  }
}

storage::result<void> append_mark(storage::store& store, const std::string& address,
                                  const tenant_mark& mark) {
  return store.last_position(address).and_then([&](std::uint64_t last) {
    TenantMarker event;
    event.set_deleted(mark.is_deleted);
    Record record;
    record.set_position(last + 1);
    record.set_handled_ms(mark.time_ms);
    record.add_event(event.SerializeAsString());
    auto& cause = *record.mutable_cause();
    cause.set_message(number_of<TenantMark>);
    cause.set_correlation("restore");
    cause.set_time_ms(mark.time_ms);
    storage::write_batch batch;
    batch.append(address, record.position(), record.SerializeAsString());
    return store.commit({&batch, 1});
  });
}

} // namespace

storage::result<void> place_tenant_markers(storage::store& store, std::uint32_t partitions) {
  const auto marks = newest_marks(store);
  if (!marks)
    return tl::unexpected{marks.error()};
  for (const auto& [tenant, mark] : *marks)
    for (std::uint32_t i = 0; i < partitions; ++i) {
      const auto present = actors::is_tenant_deleted(store, tenant, i, partitions);
      if (!present)
        return tl::unexpected{present.error()};
      if (*present == mark.is_deleted)
        continue;
      if (auto done = append_mark(store, actors::marker_address(tenant, i, partitions), mark);
          !done)
        return done;
    }
  return {};
}

} // namespace touchline::nodes
