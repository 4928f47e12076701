// Writes the records of a checked file to the partitions, while its tenants are locked and empty.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/tenants/tenant_check.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace touchline::nodes {

/// A batch takes no further record once it has this many bytes. One is in flight at a time.
inline constexpr size_t load_batch_bytes = size_t{512} << 10;

/// An empty record that a load or restore adds to a stream.
Record record_of_load(uint64_t position, const std::string& job, int64_t now_ms);

/// Events to add after the file's records, by address.
using added_events = std::map<std::string, std::vector<std::string>>;

/// `job` holds the locks. Ends early with UNAVAILABLE if `stop` says so.
tenant_outcome write_tenant_records(league_access& access, actors::client& client,
                                    const tenant_file& file, const checked_entities& checked,
                                    const added_events& surviving, const std::string& job,
                                    const std::function<bool()>& stop);

} // namespace touchline::nodes
