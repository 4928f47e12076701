// The commands of the shell, a family in each source file.
#pragma once

#include "nodes/shell/command.hpp"

#include <string_view>
#include <vector>

namespace touchline::shell {

/// nodes, partitions, confirm-time, transfer, drain, undrain, join, remove, compact.
std::vector<command> cluster_family();

/// history, flows, flow, dead-letters.
std::vector<command> record_family();

/// Runs `history`, for an application that extends the command.
tl::expected<report, std::string> show_history(session& with, const invocation& how);

/// subscriptions.
std::vector<command> subscription_family();

/// effects, workflows, cancel.
std::vector<command> effect_family();

/// rerun, send, delete.
std::vector<command> action_family();

/// top, actors, inspect, at, supervisors, metrics, tail, restart, passivate, log-level, snapshot.
std::vector<command> actor_family();

/// All commands: the families, the shell's own (help, login, whoami, exit), and the application's.
const command_table& all_commands();

/// The same and some more.
command_table all_commands_and(std::vector<command> more);

/// `all_commands`, with `fail` and `kill`, for the cluster of `demo --cluster`.
const command_table& demo_commands();

/// Only a cluster of this name is asked whether it is the demo. Its name alone enables nothing.
inline constexpr std::string_view demo_cluster_name = "demo";

/// Whether the session's cluster accepts faults.
bool is_demo_cluster(session& with);

/// Parts of `actor_family`.
command restart_command();
command rebuild_command();
command top_command();
command actors_command();
command supervisors_command();
command metrics_command();
command schedules_command();

} // namespace touchline::shell
