// Makes a rebuilt store small.
#pragma once

#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <string>

namespace touchline::nodes {

/// Archives every record of `from` as the leaders of `partitions` partitions would, and copies the
/// result into the empty store `to`. The copy has no free pages, and so no trace of deleted
/// entities' records. `stop` is asked often, and ends it.
tl::expected<void, std::string> copy_archived(storage::store& from, storage::store& to,
                                              std::uint32_t partitions,
                                              const std::function<bool()>& stop);

} // namespace touchline::nodes
