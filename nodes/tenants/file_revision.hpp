// The revision that a tenant's file needs. It follows the file's content and not the program's
// version, so that a cluster can load its own files before its upgrade is finished.
#pragma once

#include "messages/runtime/record.pb.h"

#include <cstdint>
#include <string_view>

namespace touchline::nodes {

/// The revision of a file that holds nothing newer than release 0.3 of the runtime can write.
uint32_t oldest_file_revision();

/// The lowest revision, from `revision` on, that reads this record of `address` correctly.
uint32_t revision_with_record(uint32_t revision, std::string_view address, const Record& record);

} // namespace touchline::nodes
