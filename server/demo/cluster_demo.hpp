// touchline demo --cluster: plays a season on three nodes that the user may disturb.
#pragma once

namespace touchline::demo {

/// Matches per second. The season then takes about seven minutes.
inline constexpr double default_pace = 5;

/// The error of either demo if it has nowhere to keep its data.
inline constexpr const char* no_temporary_folder
  = "Cannot create a temporary directory. Set TMPDIR to one that you can write to.";

/// Returns the exit status: 0 if the final tables are those of an undisturbed run, 130 if the
/// season was interrupted, otherwise 1. The process must not have other threads yet.
int run_cluster_demo(double pace);

} // namespace touchline::demo
