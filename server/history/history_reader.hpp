// The one reader of a league's history. It replays stored records, which never change.
#pragma once

#include "server/history/history_entry.hpp"
#include "storage/store.hpp"

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Teams, and accounts, of one tenant whose records are read.
inline constexpr std::size_t max_entities_with_changes = 1'024;

/// Which records are read, and which entries are wanted.
struct history_query {
  std::string season;
  /// Divisions whose matches and decisions are read.
  std::vector<std::string> seasons_of = {};
  /// Divisions whose suspensions and rules for clubs are read.
  std::vector<std::string> desks_of = {};
  /// Tenants whose teams, players, money, accounts and public pages are read, over all seasons.
  std::vector<std::string> tenants = {};
  /// The league whose settings, clubs, grounds and calendar are read; empty for none.
  std::string pyramid = {};
  /// Only entries with a smaller id; empty for the newest.
  std::string before = {};
  std::size_t limit = 0;
  /// Null for all.
  std::function<bool(const history_entry&)> is_wanted = nullptr;
  bool with_former_goals = false;
  /// Finds out which entries were undone, and how to undo the others. A change of several
  /// divisions' matches is then one entry.
  bool with_undo = false;
};

struct history_page {
  /// The newest first.
  std::vector<history_entry> entries;
  bool has_more = false;
  /// False when a tenant has more teams or accounts than are read.
  bool is_complete = true;
};

/// Reads the whole streams that the query names.
storage::result<history_page> read_history(const storage::store& from, const history_query& query);

} // namespace touchline::nodes
