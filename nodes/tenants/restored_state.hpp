// What a restore adds to the records of a new data directory, because the old cluster may have gone
// on after them.
#pragma once

#include "nodes/backup/restore/tenant_rules.hpp"
#include "nodes/tenants/restored_tokens.hpp"

#include <string>
#include <vector>

namespace touchline::nodes {

/// Gives the feeds new positions (shown_positions.hpp), takes subscriptions back to their feeds'
/// ends, pauses the effects that are not safe to repeat, repeats the `later` revocations of service
/// tokens, and adds the application's amendments.
/// Returns their notes. Nothing else may use the store meanwhile.
tl::expected<std::vector<std::string>, std::string> amend_restored_state(
  storage::store& restored, const restore_circumstances& how, const revocation_source& later = {});

} // namespace touchline::nodes
