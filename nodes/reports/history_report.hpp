// The command `history`: an entity's records.
#pragma once

#include "nodes/reports/record_source.hpp"
#include "nodes/reports/report.hpp"

#include <functional>
#include <optional>

namespace touchline::reports {

struct history_request {
  std::string address;
  /// Without `from`, the newest records up to `to` are read.
  std::optional<uint64_t> from = {};
  uint64_t to = UINT64_MAX;
  uint64_t limit = default_rows;
  /// A report has fewer records than `limit`, but at least one, if they are larger than this.
  size_t max_bytes = SIZE_MAX;
};

/// The positions of an entity's oldest and newest records.
struct history_bounds {
  uint64_t first = 1;
  uint64_t last = 0;
};

/// Gets a record without its secrets, and its stored size. Returns whether to continue.
using history_visitor = std::function<bool(nlohmann::json record, size_t bytes)>;

/// Visits the requested records, oldest first, without keeping them.
tl::expected<history_bounds, refusal> read_history(const record_source& from,
                                                   const history_request& what,
                                                   const history_visitor& visit);

/// Its data has `records`, `first` and `last`.
report_result history_report(const record_source& from, const history_request& what);

} // namespace touchline::reports
