// Views for operators' commands, which run outside a gateway.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "touchline/view.hpp"

#include <memory>

namespace touchline::nodes {

/// Reads views through any gateway, which removes secret fields from the rows. If none runs, the
/// rows are derived from the store. The node checks and audits the caller as it does for `inspect`:
/// that is `who`, or the connection's holder if `who` has no token. `access` must outlive the
/// reader, which belongs to one thread.
std::unique_ptr<view_reader> read_views_through(league_access& access,
                                                cluster::Credential who = {});

} // namespace touchline::nodes
