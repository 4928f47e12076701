// Events of old seasons, in a file: for questions that nobody had when they were played.
#pragma once

#include "server/shared/terminal/command_setup.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// What of the events is exported, and how.
struct export_request {
  /// Where to; "-" for standard output.
  std::string file;
  /// Replace a file that is there.
  bool force = false;
  /// As in the filters of live events; empty for all.
  std::string league;
  std::string team;
  std::vector<std::string> messages;
  /// "jsonl" or "csv".
  std::string format = "jsonl";
  /// What everybody sees, as the leagues say: without wages, and without people who are hidden.
  bool is_public = false;
};

/// Writes the events that were committed, in the order in which they were handled, as live events
/// have them. The file is there as a whole or not at all. Fails for a league, a team or a message
/// that is not there.
int export_events(const nodes::common_options& options, const export_request& what);

} // namespace touchline::server
