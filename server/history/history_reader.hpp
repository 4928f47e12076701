// The one reader of a league's history. It replays each stream once, and then only its new records.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "server/history/entry_index.hpp"
#include "server/shared/reads/stream_folds.hpp"
#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace touchline::server {

/// The memory of one reader's cache. The least recently used streams are replayed when needed.
inline constexpr std::size_t max_history_cache_bytes = std::size_t{64} << 20;

/// Streams whose range of ids a reader remembers, so that it can skip them without replaying them.
inline constexpr std::size_t max_history_summaries = 65'536;

/// Which records are read, and which entries are wanted.
struct history_query {
  std::string season;
  /// Divisions whose matches and decisions are read.
  std::vector<std::string> seasons_of = {};
  /// Divisions whose suspensions and rules for clubs are read.
  std::vector<std::string> desks_of = {};
  /// Tenants whose teams, players, fines, accounts and public pages are read, over all seasons.
  std::vector<std::string> tenants = {};
  /// Also reads these tenants' fees, payments, credit notes and closed years.
  bool with_money = false;
  /// The league whose settings, clubs, grounds and calendar are read; empty for none.
  std::string pyramid = {};
  /// Only entries with a smaller id; empty for the newest.
  std::string before = {};
  /// Only entries of earlier records, for a query of one stream; 0 for the newest.
  std::uint64_t before_position = 0;
  std::size_t limit = 0;
  /// Null for all.
  std::function<bool(const entry_group&)> is_wanted_group = nullptr;
  /// Null for all. Slower than `is_wanted_group`, because each entry has to be unpacked.
  std::function<bool(const history_entry&)> is_wanted = nullptr;
  bool with_former_goals = false;
  /// Finds out which entries were undone, and how to undo the others.
  bool with_undo = false;
};

struct history_page {
  /// The newest first. They share values with the reader's cache, so use them before its next read.
  std::vector<history_entry> entries;
  bool has_more = false;
};

/// What a reader remembers of a stream even after it has dropped the entries.
struct stream_summary {
  std::uint64_t position = 0;
  /// Both are empty if the stream has no entries.
  std::string oldest_id = {};
  std::string newest_id = {};
  /// The groups of its entries.
  std::vector<entry_group> groups = {};
  /// Numbers of the schedule changes that reached a season, in order.
  std::vector<std::uint32_t> schedule_changes = {};
};

/// Each read compares the cache with the store, so it is never out of date. Not thread safe.
class history_reader {
public:
  /// `from` must outlive it.
  explicit history_reader(const storage::store& from,
                          std::size_t max_bytes = max_history_cache_bytes)
    : from_{from},
      folds_{from, max_bytes} {}

  storage::result<history_page> read(const history_query& query);

  const storage::store& store() const { return from_; }
  const stream_folds& cache() const { return folds_; }

private:
  const storage::store& from_;
  stream_folds folds_;
  actors::recent_table<stream_summary> summaries_{max_history_summaries};

  friend class history_log;
};

} // namespace touchline::server
