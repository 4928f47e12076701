#include "server/history/queries/history_services.hpp"

#include "nodes/records/stream_ends.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "server/shared/reads/known_seasons.hpp"
#include "server/shared/reads/undescribed_divisions.hpp"

#include <algorithm>
#include <set>

namespace touchline::server {

history_services::history_services(nodes::league_access& access, front::query_pools& pools)
  : history{access.store()},
    minutes{access.store(), max_minutes_cache_bytes},
    access_{access},
    history_jobs_{pools.queue_of(history_pool.name)} {
  history_jobs_.post([this] { find_old_leagues(); });
}

void history_services::find_old_leagues() {
  constexpr std::string_view kind = "team-manager/";
  auto found = nodes::stream_ends(access_.store(), kind);
  if (!found)
    return;
  std::ranges::stable_sort(*found, {}, &nodes::stream_end::position);
  std::vector<std::string> pyramids;
  for (const auto& x : *found)
    if (x.position >= min_preloaded_records)
      pyramids.push_back(x.address.substr(kind.size()));
  preload(std::move(pyramids));
}

/// Reads the last of the leagues and queues the others, so that a request waits for at most one. It
/// uses only the store and so activates no entity. After a failure, the first request does the
/// work.
void history_services::preload(std::vector<std::string> pyramids) {
  if (pyramids.empty() || history.cache().cached_bytes() > max_history_cache_bytes / 2)
    return;
  history_query query{
    .season = {}, .tenants = {pyramids.back()}, .pyramid = pyramids.back(), .limit = 1};
  pyramids.pop_back();
  if (const auto keys = stored_competitions(access_, query.pyramid))
    query.seasons_of = *keys;
  // The newest season may have no results yet, and the one before it is then still in use.
  std::set<std::string> seasons;
  for (const auto& key : query.seasons_of)
    if (const auto newest = newest_seasons_of(access_.store(), key, 2))
      seasons.insert(newest->begin(), newest->end());
  query.desks_of = query.seasons_of;
  for (int i = 0; i < 2 && !seasons.empty(); ++i) {
    query.season = seasons.extract(std::prev(seasons.end())).value();
    if (!history.read(query))
      return;
  }
  history_jobs_.post([this, rest = std::move(pyramids)]() mutable { preload(std::move(rest)); });
}

void history_services::show_metrics(caf::actor_system& system) const {
  nodes::show_gauge(system, "front-history-cache-bytes",
                    "Estimated memory of the cached histories and minutes.",
                    history.cache().cached_bytes() + minutes.cache().cached_bytes());
  nodes::show_total(system, "front-history-records-read",
                    "Records that were read to bring histories and minutes up to date.",
                    history.cache().records_read() + minutes.cache().records_read());
}

} // namespace touchline::server
