// The steps of a trial as data: choosing, shrinking and printing them. Nothing here runs a cluster.
#pragma once

#include "touchline/cluster_testing.hpp"

#include <optional>

namespace touchline::simulated {

using step_list = std::vector<testing::step>;

/// After each of these steps, the manual promises service through every running node.
step_list choose_steps(const testing::cluster_options& options, uint64_t seed, uint32_t count);

/// Leaves out each step that `choose_steps` would not take after the ones before it.
step_list valid_steps(const testing::cluster_options& options, const step_list& steps);

/// Runs steps. If they fail, it returns those up to the failure.
using step_runner = std::function<std::optional<step_list>(const step_list&)>;

/// Removes ever smaller parts while the rest still fails (delta debugging, Zeller and Hildebrandt
/// 2002). If `max_runs` suffice, no single step of the result can be removed.
step_list shrink_steps(const testing::cluster_options& options, step_list failing,
                       const step_runner& run, uint32_t max_runs);

/// A step as C++ code, such as "{action::upgrade, 2}".
std::string step_code(const testing::step& x);

} // namespace touchline::simulated
