// The commands of the shell, a family in each source file.
#pragma once

#include "nodes/shell/command.hpp"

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

/// send.
std::vector<command> action_family();

/// top, actors, inspect, at, supervisors, metrics, tail, restart, passivate, log-level, snapshot.
std::vector<command> actor_family();

/// All commands: the families, the shell's own (help, login, whoami, exit), and the application's.
const command_table& all_commands();

/// The same and some more.
command_table all_commands_and(std::vector<command> more);

/// Parts of `actor_family`.
command restart_command();
command rebuild_command();
command top_command();
command actors_command();
command supervisors_command();
command metrics_command();
command schedules_command();

} // namespace touchline::shell
