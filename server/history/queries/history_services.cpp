#include "server/history/queries/history_services.hpp"

#include "server/shared/reads/known_seasons.hpp"
#include "server/shared/reads/undescribed_divisions.hpp"

#include <map>
#include <set>

namespace touchline::server {

history_services::history_services(league_services& services)
  : history{services.base.access.store()},
    minutes{services.base.access.store(), max_minutes_cache_bytes},
    access_{services.base.access},
    history_jobs_{services.base.queries.queue_of(history_pool.name)} {
  history_jobs_.post([this] { find_old_leagues(); });
}

void history_services::find_old_leagues() {
  const std::string kind = "team-manager/";
  const auto stored = access_.stored();
  const auto found = stored.addresses(kind);
  if (!found)
    return;
  std::multimap<uint64_t, std::string> by_records;
  for (const auto& address : *found)
    if (const auto records = stored.last_position(address).value_or(0);
        records >= min_preloaded_records)
      by_records.emplace(records, address.substr(kind.size()));
  std::vector<std::string> pyramids;
  for (auto& [records, pyramid] : by_records)
    pyramids.push_back(std::move(pyramid));
  preload(std::move(pyramids));
}

/// Reads the last of the leagues and queues the others, so that a request waits for at most one. It
/// uses only the store and so activates no entity. After a failure, the first request does the
/// work.
void history_services::preload(std::vector<std::string> pyramids) {
  if (pyramids.empty() || history.cache().cached_bytes() > max_history_cache_bytes / 2)
    return;
  history_query query{.season = {},
                      .tenants = {pyramids.back()},
                      .with_money = true,
                      .pyramid = pyramids.back(),
                      .limit = 1};
  pyramids.pop_back();
  if (const auto keys = stored_competitions(access_, query.pyramid))
    query.seasons_of = *keys;
  // The newest season may have no results yet, and the one before it is then still in use.
  std::set<std::string> seasons;
  for (const auto& key : query.seasons_of)
    if (const auto newest = newest_seasons_of(access_.stored(), key, 2))
      seasons.insert(newest->begin(), newest->end());
  query.desks_of = query.seasons_of;
  for (int i = 0; i < 2 && !seasons.empty(); ++i) {
    query.season = seasons.extract(std::prev(seasons.end())).value();
    if (!history.read(query))
      return;
  }
  history_jobs_.post([this, rest = std::move(pyramids)]() mutable { preload(std::move(rest)); });
}

} // namespace touchline::server
