// Restores one tenant beside the other data of a stopped cluster. It is an ordinary load, into a
// copy of that cluster which runs within this process.
#pragma once

#include "nodes/backup/restore/survivors.hpp"
#include "nodes/configuration/configuration.hpp"
#include "nodes/tenants/tenant_backup.hpp"

#include <functional>
#include <string>

namespace touchline::nodes {

/// Makes the directory of `where` from `others` and `tenant`, and applies `where.erasures` to the
/// former. As with `restore_directory`, the directory is either whole or not there. `config` has
/// the settings for the copy.
tl::expected<restored_league, std::string> restore_tenant_beside(const backed_up_tenant& tenant,
                                                                 const survivors& others,
                                                                 const directory_request& where,
                                                                 configuration config,
                                                                 const std::function<bool()>& stop);

} // namespace touchline::nodes
