// Writes the file of a tenant, which may be in use meanwhile. Reads only that tenant's entities.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/tenants/tenant_file.hpp"

#include <string>
#include <vector>

namespace touchline::nodes {

/// The tenants whose data goes into the file of `tenant`, once all that they have acknowledged can
/// be read.
tl::expected<std::vector<std::string>, refusal> tenants_to_download(league_access& access,
                                                                    const std::string& tenant);

/// The file of these tenants in a running cluster. Refused while one of them is being loaded.
tl::expected<std::string, refusal> download_tenants(league_access& access,
                                                    const std::vector<std::string>& tenants);

/// The same for a store whose reads see all that is committed. It asks no entity, so it also works
/// while the partitions are paused.
tl::expected<std::string, refusal> download_stored_tenants(const storage::store& from,
                                                           uint32_t partitions,
                                                           const std::vector<std::string>& tenants);

/// Gives the flows in progress some time to end, so that a download has their results.
void settle_for_download(league_access& access);

/// The file of these tenants in a store. Every message that it records as handled, it also records
/// as sent. NOT_FOUND if they have no entities.
tl::expected<std::string, refusal> write_tenant_file(const storage::store& from,
                                                     const std::vector<std::string>& tenants,
                                                     int64_t time_ms,
                                                     file_source source = file_source::anybody);

} // namespace touchline::nodes
