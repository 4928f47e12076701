// A gateway's views, and how far they have been built.
#pragma once

#include "nodes/reports/report.hpp"
#include "nodes/views/view_status.hpp"

namespace touchline::reports {

/// Its data has `views`.
report views_report(const std::vector<nodes::view_status>& views);

} // namespace touchline::reports
