// The options of all commands that read a season's file, for what the file does not say itself.
#pragma once

#include "server/program/league_command_line.hpp"

namespace touchline::server {

/// `--name`, `--rules` and the options that say how to read a file. They go into `args.choice`.
void add_reading(CLI::App& command, league_arguments& args);

/// `--into`, `--season`, `--accept` and `--team`, for commands that store the file.
void add_storing(CLI::App& command, league_arguments& args);

/// `--rules` may name a file in the place of a rule set. `parse_rules` reads it; false after a
/// sentence on standard error.
void allow_rules_file(CLI::App& command);
bool parse_rules(league_arguments& args);

/// `--deduct`, and the same for it.
void add_deductions(CLI::App& command, league_arguments& args);
bool parse_deductions(league_arguments& args);

} // namespace touchline::server
