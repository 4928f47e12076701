// The gateway's readers of histories and minutes, each with its own cache and thread.
#pragma once

#include "server/history/history_reader.hpp"
#include "server/shared/gateway/league_services.hpp"
#include "touchline/application.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace touchline::server {

/// The memory of the cache of minute books.
inline constexpr std::size_t max_minutes_cache_bytes = std::size_t{16} << 20;

/// Requests for minutes that may wait. One more is refused with OVERLOADED.
inline constexpr std::size_t max_waiting_minute_reads = 256;

/// A league whose list of teams has this many records is read into the cache at start-up.
inline constexpr std::uint64_t min_preloaded_records = 1'000;

/// The readers are not thread safe, so each pool has one thread.
inline constexpr query_pool history_pool{"history", 1, front::max_waiting_jobs,
                                         std::chrono::minutes{1}};
inline constexpr query_pool minutes_pool{"minutes", 1, max_waiting_minute_reads,
                                         std::chrono::minutes{1}};

class history_services {
public:
  /// Starts to read the oldest leagues in the background, until the cache is half full.
  explicit history_services(league_services& services);

  /// Only jobs of `history_pool` may use it.
  history_reader history;
  /// Only jobs of `minutes_pool` may use it. Visitors read minutes, so they must neither wait for
  /// a league's history nor push it out of the cache.
  history_reader minutes;

private:
  void find_old_leagues();
  void preload(std::vector<std::string> pyramids);

  entity_access& access_;
  front::job_queue& history_jobs_;
};

} // namespace touchline::server
