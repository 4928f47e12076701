// The commands `inspect` and `at`: an entity's state.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/reports/report.hpp"

namespace touchline::reports {

/// The state after the record at `position`, or the current one for 0, with its timers and a
/// workflow's steps. A node checks the rights of `who`, removes secrets, and notes in the audit log
/// that an account has been inspected.
report_result state_report(nodes::league_access& access, const cluster::Credential& who,
                           const std::string& address, uint64_t position,
                           const text_style& style = {});

} // namespace touchline::reports
