#include "nodes/front/views/lookup_source.hpp"

#include "messages/runtime/access_policy.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/views/stored_views.hpp"

namespace touchline::front {

bool lookup_source::depend_on(const std::string& address) {
  const auto partition = runtime_.access.routes().index_of(address);
  inputs_.tenants.insert(policy().tenant_of(address));
  inputs_.addresses.try_emplace(partition, address);
  // The keeper has not begun to follow this log, and may begin after the next change.
  if (runtime_.views.confirmed_ms(address) == 0)
    mark_provisional();
  return !runtime_.replicas || !runtime_.replicas->is_lost(partition);
}

read_result lookup_source::ask_entity(uint32_t number, read_client::shared_message read) {
  const auto& info = *catalogue_data::find(number);
  const auto address = catalogue_data::first_address_of(info, *read);
  if (address)
    depend_on(*address);
  auto out = runtime_.reader.wait_for(info, std::move(read), level_);
  if (address && out.reply.ok() && out.reply.position > 0)
    runtime_.tenants.note(policy().tenant_of(*address));
  return out;
}

bool lookup_source::prepare_stream(const std::string& address) {
  if (!depend_on(address))
    return level_ == consistency::replica;
  return runtime_.access.wait_for(address).has_value();
}

int64_t lookup_source::now_ms() const {
  return runtime_.time.now_ms();
}

int64_t lookup_source::earliest_ms() const {
  return runtime_.time.read().earliest_ms();
}

bool lookup_source::is_stale() const {
  return level_ == consistency::replica && runtime_.replicas->staleness_since(inputs_.began) > 0;
}

std::unique_ptr<view_reader> lookup_source::followed_views(
  const std::vector<std::string>& addresses) {
  for (const auto& address : addresses)
    if (!depend_on(address))
      return nullptr;
  return runtime_.views.reader({.addresses = addresses, .timeout_ms = lookup_view_timeout_ms});
}

tl::expected<std::unique_ptr<view_reader>, refusal> lookup_source::stored_views(
  const std::vector<std::string>& addresses) {
  for (const auto& address : addresses)
    if (!prepare_stream(address))
      return refuse(UNAVAILABLE, records_unavailable());
  return nodes::read_views_from(from_, {addresses.begin(), addresses.end()});
}

} // namespace touchline::front
