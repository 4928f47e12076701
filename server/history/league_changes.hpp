// What people changed beside the matches of a season: clubs, players, transfers, money, accounts
// and settings. Made of the records of a pyramid's entities.
#pragma once

#include "messages/runtime/record.pb.h"
#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Changes on a page; and teams, and accounts, of a pyramid whose records are read.
inline constexpr std::size_t max_league_changes = 200;
inline constexpr std::size_t max_entities_with_changes = 1'024;

/// One thing as it was and as it became.
struct league_change {
  /// Later changes have larger ones.
  std::string id;
  std::int64_t handled_ms = 0;
  Origin by;
  /// club, rules, player, fine, transfer, sponsor, account, invitation, site, hidden, desk or
  /// suspension.
  std::string kind;
  /// Key of the team that it is about, if any.
  std::string team;
  /// Which one of its kind: the key of a player or sponsor, the name of an account.
  std::string key;
  /// Null before it was made, and after it was removed.
  std::shared_ptr<const google::protobuf::Message> before;
  std::shared_ptr<const google::protobuf::Message> after;
  /// Nothing has happened to the thing since.
  bool is_latest = false;
  /// What else it takes to undo the latest change: the crest that was replaced, or a player as he
  /// was before his transfer.
  std::shared_ptr<const google::protobuf::Message> replaced = nullptr;
};

struct league_changes {
  /// The newest first.
  std::vector<league_change> changes;
  bool has_more = false;
  /// False when the pyramid has more teams or accounts than are read.
  bool is_complete = true;
};

/// The newest changes with an id below `before`, which may be empty. Suspensions and what clubs may
/// do are those of the season, all else is the pyramid's. Reads the whole streams.
storage::result<league_changes> read_league_changes(const storage::store& from,
                                                    const std::string& league,
                                                    const std::string& season,
                                                    const std::string& before);

} // namespace touchline::nodes
