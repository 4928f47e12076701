// What counts towards a league's quotas. The views here are lazy, so a server without quotas does
// not maintain them until somebody asks for a league's usage.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "server/quotas/usage_rows.pb.h"
#include "touchline/view.hpp"

#include <map>
#include <set>

namespace touchline::server {

void add_usage_views(application& app);

/// Everything that is counted under one league's key.
struct league_inventory {
  /// By key, including the teams that have left.
  std::map<std::string, TeamUsageRow> teams;
  /// Includes the former keys of divisions.
  std::set<std::string> competition_keys;
  uint32_t present_teams = 0;
  uint32_t players = 0;
  uint32_t competitions = 0;
  /// Sorted by name, without links.
  std::vector<AccountDetails> accounts;
};

tl::expected<league_inventory, refusal> read_inventory(view_reader& views,
                                                       const std::string& pyramid);

/// The total of a league's entities. Only those that have changed since the last call are read.
tl::expected<StorageUsageRow, refusal> read_storage_usage(view_reader& views,
                                                          const std::string& pyramid);

} // namespace touchline::server
