// The effect deletion.run. It records each stage in the league's `league-deletion` entity, so
// another node can take over at any point.
#pragma once

#include "nodes/command_line/serving/background_tasks.hpp"

#include <functional>
#include <string>

namespace touchline::server {

/// Deletes a league if its grace period is over. Returns whether it completed the deletion.
tl::expected<bool, refusal> run_deletion(const nodes::task_host& host, const std::string& pyramid,
                                         const std::function<bool()>& stop);

} // namespace touchline::server
