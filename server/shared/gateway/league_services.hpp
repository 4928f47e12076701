// The services that the league's routes share in one running gateway.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "server/history/queries/history_services.hpp"
#include "server/people/requests/people_cache.hpp"
#include "server/quotas/write_gate.hpp"
#include "server/shared/gateway/joined_leagues.hpp"
#include "server/shared/gateway/league_directory.hpp"
#include "server/shared/gateway/league_problems.hpp"
#include "server/shared/gateway/publications.hpp"
#include "server/site/league_home.hpp"
#include "touchline/application.hpp"

#include <atomic>
#include <functional>
#include <string>

namespace touchline::server {

/// Reads of whole leagues that may wait. One more is refused with OVERLOADED; a command is answered
/// with a warning that double bookings were not checked.
inline constexpr std::size_t max_waiting_league_reads = 256;

/// Downloads and loads that may wait. One more is refused with OVERLOADED.
inline constexpr std::size_t max_waiting_league_moves = 4;

/// Pages that may wait to be written. One more is sent without content.
inline constexpr std::size_t max_waiting_pages = 256;

/// Where a request about a league is read: at the leaders, or for a visitor at any replica.
struct league_sources {
  front::consistency level;
  publications& published;
  league_homes& homes;
};

/// Thread safe.
class league_services {
public:
  /// `runtime` must outlive it, and must close before it is destroyed.
  explicit league_services(front::gateway& runtime);

  /// Calls `then` if the caller may read about the entity at an address; otherwise refuses.
  void when_shown(const front::shared_exchange& x, const std::string& address,
                  std::function<void()> then);

  /// Whether an account may read about the entity at an address. Blocks.
  bool is_shown(const Grant& who, const std::string& address);

  /// For what every visitor may see, whoever asks.
  league_sources public_sources();

  /// The public sources for a visitor who accepts a replica; otherwise the leaders.
  league_sources sources_for(const front::exchange& x);

  /// Marks a response as stale if anything that was read for it may be.
  void note_staleness(front::exchange& x, const league_sources& used) const;

  front::gateway& base;
  league_directory directory{base};
  front::lookup_cache rules{base, rule_cache_options()};
  hosting_records hosting{base, rules};
  /// Runs one import or undo at a time.
  front::job_queue& imports = base.pools.tenants.add_queue("imports");
  /// Downloads and loads whole leagues, one at a time.
  front::job_queue& league_moves
    = base.pools.tenants.add_queue("league-moves", max_waiting_league_moves);
  /// For commands that read a whole league or its accounts, and for their warnings.
  front::job_queue& league_reads
    = base.pools.tenants.add_queue("league-reads", max_waiting_league_reads);
  /// After the queues to which its checks pass jobs, so that it closes before them.
  write_gate writes{base, hosting};
  publications published{rules, hosting};
  /// For visitors only, because its rules can be stale.
  publications published_by_replicas{rules, hosting, base.replicas.get()};
  league_homes homes{base, directory, front::consistency::leader, published};
  league_homes homes_by_replicas{base, directory, front::consistency::replica,
                                 published_by_replicas};
  /// Ends a load that is under way.
  std::atomic<bool> is_closing = false;
  /// Holds back the answers to commands that hide something. See `rules_lease_ms`.
  front::job_queue& lease_delays
    = base.pools.lookups.add_queue("lease-delays", front::max_waiting_short_jobs);
  /// Only for the thread of `people_pool`.
  people_cache people{base};
  history_services histories;
  /// Counts the pages that were sent without content, because of a limit or a failure.
  std::atomic<uint64_t> pages_without_content = 0;
  /// Counts the devices that got no match alerts, because their league or IP address had too many.
  std::atomic<uint64_t> push_league_refusals = 0;
  std::atomic<uint64_t> push_network_refusals = 0;
  /// Writes the HTML of pages. Its jobs wait for those of the home pages.
  front::job_queue& pages = base.pools.visitors.add_queue("pages", max_waiting_pages);

private:
  league_sources leader_sources();
};

} // namespace touchline::server
