// The keys of event feeds, as the messages about subscriptions name them.
#pragma once

#include <string>
#include <string_view>

namespace touchline {

inline constexpr std::string_view tenant_feed_prefix = "tenant/";

/// The key of a tenant's feed. The feed of the empty tenant has the records of all tenants.
inline std::string feed_key(std::string_view tenant) {
  return tenant.empty() ? "cluster" : std::string{tenant_feed_prefix}.append(tenant);
}

/// Reverses `feed_key`.
inline std::string tenant_of_feed(std::string_view key) {
  return key.starts_with(tenant_feed_prefix) ? std::string{key.substr(tenant_feed_prefix.size())}
                                             : std::string{};
}

} // namespace touchline
