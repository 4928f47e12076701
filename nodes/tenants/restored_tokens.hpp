// Keeps a restore from reviving revoked service tokens unnoticed.
#pragma once

#include "nodes/backup/backup_folder.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"

#include <functional>
#include <set>
#include <string>
#include <vector>

namespace touchline::nodes {

/// The IDs of revoked service tokens, or why they cannot be read.
using revoked_tokens = tl::expected<std::set<std::string>, std::string>;

/// Is asked only if the restored data has service tokens. May be empty.
using revocation_source = std::function<revoked_tokens()>;

/// All revocations in a series whose files have been downloaded.
revoked_tokens read_revoked_tokens(const std::vector<stored_backup>& series,
                                   const optional_key& key);

/// Revokes the restored tokens that `later` names. The note lists those, and the remaining ones,
/// which may have been revoked since. A failure of `later` is only noted, so that a damaged backup
/// does not prevent a restore to an earlier time.
tl::expected<std::vector<restore_amendment>, std::string> amendments_of_tokens(
  const storage::store& restored, const revocation_source& later);

} // namespace touchline::nodes
