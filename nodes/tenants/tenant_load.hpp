// Loads a tenant's file into a running cluster; docs/adr/0070-moving-a-tenant.md explains the
// steps.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/tenants/tenant_check.hpp"
#include "nodes/tenants/tenant_webhooks.hpp"

#include <functional>

namespace touchline::nodes {

struct load_request {
  /// Deletes the present data of the file's tenants. Otherwise a key that is in use is refused.
  bool replace = false;
  /// Who the records of the locks name.
  origin by = {};
  /// Asked often; ends the load early.
  std::function<bool()> stop = [] { return false; };
  /// Those of the backup. Only tenants that are deleted on this cluster get theirs.
  tenant_webhooks webhooks = {};
  /// Gets a sentence for each change that the operator may not expect.
  std::function<void(const std::string&)> tell = [](const std::string&) {};
};

/// `checked` is the result of `check_tenant_file`. Needs an operator's connection and a finished
/// upgrade. A load that fails or is killed leaves the tenants locked, and the same call then
/// finishes or repeats it. Applies the cluster's later erasures to the file first, and returns
/// their number.
tl::expected<size_t, refusal> load_tenant_file(league_access& access, const tenant_file& file,
                                               const checked_entities& checked,
                                               const load_request& request);

} // namespace touchline::nodes
