// The data that a backup or a download reads. Neither writes to it, so both work on a full disk.
#pragma once

#include "nodes/backup/new_backup.hpp"

#include <functional>
#include <memory>
#include <string>

namespace touchline::nodes {

struct copy_source {
  /// Null for the data directory of a stopped server.
  std::unique_ptr<cluster_access> access;
  backup_source source;
};

/// Opens the data directory of the options, or connects to the server or cluster that uses it.
tl::expected<copy_source, std::string> open_copy_source(common_options options,
                                                        const std::function<bool()>& stop = {});

} // namespace touchline::nodes
