// Registers the league's effects, and gives them what they need of their node.
#pragma once

#include "nodes/configuration/program_extension.hpp"

namespace touchline::server {

/// Those that send email run only on nodes that have a section `mail` in their configuration.
void add_effects(application& app);

/// See `program_extension::start_services`.
std::shared_ptr<nodes::node_services> start_league_effects(const nodes::configuration& config,
                                                           const nodes::task_host& host);

} // namespace touchline::server
