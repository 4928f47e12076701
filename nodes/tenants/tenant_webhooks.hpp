// A tenant's webhooks are not among its entities, so a load leaves them alone. They are deleted
// with the tenant, though, so restoring a deleted tenant takes them from the backup.
#pragma once

#include "messages/runtime/subscriptions.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/tenants/tenant_file.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// By tenant.
using tenant_webhooks = std::map<std::string, std::vector<Subscription>>;

/// The tenant whose subscriptions an entity lists; empty for any other entity.
std::string tenant_of_subscriptions(std::string_view address);

tl::expected<tenant_webhooks, std::string> read_tenant_webhooks(
  const storage::store& from, const std::vector<std::string>& tenants);

/// Creates those that the cluster lacks. They start at the end of their feed. The tenants must be
/// locked, or the webhooks would be deleted again.
tenant_outcome add_tenant_webhooks(league_access& access, actors::client& client,
                                   const tenant_webhooks& webhooks);

} // namespace touchline::nodes
