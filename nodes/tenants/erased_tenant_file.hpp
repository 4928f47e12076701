// Applies a cluster's erasures to a tenant's file that was downloaded before them.
#pragma once

#include "nodes/backup/erasure/erasure_list.hpp"
#include "nodes/tenants/tenant_file.hpp"

#include <functional>
#include <string>

namespace touchline::nodes {

/// The erasures in the file's tenants that were not finished when it was written.
tl::expected<erasure_list, refusal> erasures_since(const tenant_file& file,
                                                   const storage::store& cluster);

/// The bytes of a checked file without those people and their `Erasure::entities`.
tl::expected<std::string, refusal> erase_from_file(const tenant_file& file,
                                                   const erasure_list& erasures,
                                                   const std::function<bool()>& stop);

} // namespace touchline::nodes
