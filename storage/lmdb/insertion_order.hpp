// The order in which a transaction writes the rows of a table, so that LMDB's pages end up fuller.
#pragma once

#include "storage/streams/ordered_operations.hpp"

#include <cstddef>
#include <vector>

namespace touchline::storage {

/// The indexes from `first` to before `end`, which are operations on one table, without the
/// superseded ones.
///
/// An entity's new rows go before the next entity's, where LMDB splits each full page in the
/// middle. The first half would never get another row. So some rows of such a run come last, and
/// fill those pages.
std::vector<std::size_t> insertion_order(const ordered_operations& operations, std::size_t first,
                                         std::size_t end);

} // namespace touchline::storage
