// How side reads get at the data of partitions that other nodes hold.
#pragma once

#include "messages/runtime/error.hpp"
#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <functional>
#include <memory>

namespace touchline::nodes {

/// Opens what all partitions have stored. Whatever waits, then and later, ends while `stop` says
/// so.
using whole_store_opener
  = std::function<tl::expected<std::shared_ptr<const storage::store>, refusal>(
    std::function<bool()> stop)>;

} // namespace touchline::nodes
