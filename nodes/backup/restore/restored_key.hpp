// Tells the operator whether a restored cluster has its original signing key.
#pragma once

#include "nodes/backup/backup_folder.hpp"
#include "nodes/backup/restore/restored_directory.hpp"

#include <string>
#include <vector>

namespace touchline::nodes {

/// Empty if the directory will have the original key, which is `where.key` or else the one that
/// `backups` identify. Call it before the restore, which gives the directory a key if it has none.
std::string signing_key_note(const directory_request& where,
                             const std::vector<stored_backup>& backups = {});

} // namespace touchline::nodes
