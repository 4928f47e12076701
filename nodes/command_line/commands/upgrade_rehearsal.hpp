// The part of `upgrade check` that replays a data directory, a running cluster or backups.
#pragma once

#include "nodes/access/common_options.hpp"

#include <optional>
#include <string>

namespace touchline::nodes {

struct rehearsal_options {
  /// A folder or bucket; empty to check the data directory or the cluster.
  std::string backups;
  std::string key_file;
  /// The program whose states those of the backups are compared with; empty for none.
  std::string previous;
  bool lists_all = false;
};

/// Prints what this program makes of the data, and returns whether it can use them. Nothing, after
/// an error message, if they cannot be read at all. `running` is where to ask when the data
/// directory is in use.
std::optional<bool> rehearse_upgrade(common_options options, std::optional<connection> running,
                                     const rehearsal_options& how);

/// Prints the last line of the check, and returns its exit status.
int print_upgrade_verdict(bool is_fine);

} // namespace touchline::nodes
