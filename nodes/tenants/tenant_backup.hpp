// Makes a tenant's file from backups, so that it can be loaded into a running cluster.
#pragma once

#include "nodes/backup/erasure/erased_records.hpp"
#include "nodes/backup/restore/restored_directory.hpp"
#include "nodes/tenants/tenant_webhooks.hpp"

#include <functional>
#include <memory>
#include <string>

namespace touchline::nodes {

struct backed_up_tenant {
  restored_league restored;
  /// Empty if the backups have nothing of the tenant at that time.
  std::string file;
  tenant_webhooks webhooks = {};
};

/// Rebuilds the tenant and those that are joined with it, as of `what.until_ms`, in a temporary
/// folder. The file is made even if `tenant_rules::problems` finds problems. It lacks the entities
/// of the erasures in `applied`.
tl::expected<backed_up_tenant, std::string> read_backed_up_tenant(const records_opener& open,
                                                                  rebuild_request what,
                                                                  const std::string& tenant,
                                                                  const erasure_list& applied);

} // namespace touchline::nodes
