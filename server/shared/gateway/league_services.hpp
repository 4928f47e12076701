// The services that the league's routes share in one running gateway.
#pragma once

#include "nodes/access/connect_access.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"
#include "nodes/front/queries/gateway_query.hpp"
#include "server/shared/gateway/joined_leagues.hpp"
#include "server/shared/gateway/league_directory.hpp"
#include "server/shared/gateway/league_problems.hpp"
#include "server/shared/gateway/publications.hpp"
#include "touchline/application.hpp"
#include "touchline/entity_access.hpp"

#include <atomic>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <typeindex>
#include <utility>
#include <vector>

namespace touchline::server {

/// Reads of whole leagues that may wait. One more is refused with OVERLOADED; a command is answered
/// with a warning that double bookings were not checked.
inline constexpr std::size_t max_waiting_league_reads = 256;

/// Downloads and loads that may wait. One more is refused with OVERLOADED.
inline constexpr std::size_t max_waiting_league_moves = 4;

/// The names of two queues of `league_services`, for `route_options::queue`.
inline constexpr const char* import_queue = "imports";
inline constexpr const char* league_reads_queue = "league-reads";

/// Where a request about a league is read: at the leaders, or for a visitor at any replica.
struct league_sources {
  front::consistency level;
  publications& published;
};

/// What all features share. Each adds its own services to it. Thread safe once they are added.
class league_services {
public:
  /// `runtime` must outlive it, and must close before it is destroyed.
  explicit league_services(front::gateway& runtime) : base{runtime} {}
  ~league_services();

  /// Constructs a feature's service, before the first request. The last one is destroyed first.
  template <class Service, class... Arguments>
  Service& add(Arguments&&... arguments) {
    const auto added = std::make_shared<Service>(std::forward<Arguments>(arguments)...);
    features_.emplace_back(typeid(Service), added);
    return *added;
  }

  /// A service that has been added.
  template <class Service>
  Service& get() const {
    for (const auto& [type, service] : features_)
      if (type == typeid(Service))
        return *static_cast<Service*>(service.get());
    throw std::logic_error{"a feature's service has not been added"};
  }

  /// A client with the gateway's timeout, whose commands are recorded as sent by `by`.
  std::unique_ptr<entity_client> client(const origin& by = {}) const { return base.client_for(by); }

  /// False on a single server.
  bool has_cluster() const { return dynamic_cast<nodes::cluster_access*>(&base.access) != nullptr; }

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
  front::job_queue& imports = base.pools.tenants.add_queue(import_queue);
  /// Downloads and loads whole leagues, one at a time.
  front::job_queue& league_moves
    = base.pools.tenants.add_queue("league-moves", max_waiting_league_moves);
  /// For commands that read a whole league or its accounts, and for their warnings.
  front::job_queue& league_reads
    = base.pools.tenants.add_queue(league_reads_queue, max_waiting_league_reads);
  publications published{rules, hosting};
  /// For visitors only, because its rules can be stale.
  publications published_by_replicas{rules, hosting, base.replicas.get()};
  /// Ends a load that is under way.
  std::atomic<bool> is_closing = false;
  /// Holds back the answers to commands that hide something. See `rules_lease_ms`.
  front::job_queue& lease_delays
    = base.pools.lookups.add_queue("lease-delays", front::max_waiting_short_jobs);

private:
  league_sources leader_sources();

  std::vector<std::pair<std::type_index, std::shared_ptr<void>>> features_;
};

/// The base of the league's hooks, through which queries and routes find the services.
class league_gateway : public front::gateway_hooks {
public:
  explicit league_gateway(front::gateway& runtime) : services_{runtime} {}

  /// The services of the gateway that runs a query or route.
  static league_services& services_of(query_context& current) {
    return static_cast<league_gateway&>(dynamic_cast<front::gateway_query&>(current).hooks())
      .services_;
  }

  /// The request that it answers.
  static front::exchange& exchange_of(query_context& current) {
    return dynamic_cast<front::gateway_query&>(current).request();
  }

protected:
  league_services services_;
};

/// The response to a read, with an ETag. Shared caches may keep it if every visitor gets it.
front::http_response read_response_for(const front::exchange& x, std::string body,
                                       std::string content_type = "application/json");

} // namespace touchline::server
