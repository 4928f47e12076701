// The options of all commands that read a season's file, for what the file does not say itself.
#pragma once

#include "nodes/command_line/command_line.hpp"
#include "server/imports/import_plan.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// The option values of the commands that read a season's file.
struct reading_arguments : nodes::arguments {
  std::string file;
  import_choice choice;
  std::vector<std::string> deductions;
  bool preview = false;
  bool forget = false;
  /// The file that `season import` writes its grid to, or empty.
  std::string grid;
};

inline constexpr const char* season_file_help
  = "Season file: CSV, XLSX, ODS, JSON, iCalendar or text";

/// `--name`, `--rules` and the options that say how to read a file. They go into `args.choice`.
void add_reading(CLI::App& command, reading_arguments& args);

/// `--into`, `--season`, `--accept` and `--team`, for commands that store the file.
void add_storing(CLI::App& command, reading_arguments& args);

/// `--rules` may name a file in the place of a rule set. `parse_rules` reads it; false after a
/// sentence on standard error.
void allow_rules_file(CLI::App& command);
bool parse_rules(reading_arguments& args);

/// `--deduct`, and the same for it.
void add_deductions(CLI::App& command, reading_arguments& args);
bool parse_deductions(reading_arguments& args);

} // namespace touchline::server
