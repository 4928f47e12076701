// Where a request about a league is read: at the leaders, or for a visitor at any replica.
#pragma once

#include "server/routes/access/publications.hpp"
#include "server/routes/access/shown_leagues.hpp"
#include "server/routes/site/league_directory.hpp"
#include "server/routes/site/league_home.hpp"
#include "server/routes/site/league_list.hpp"

#include <memory>

namespace touchline::front {

/// The services for one request. The lists may be used only in queries of `models`.
struct league_sources {
  consistency level;
  shown_leagues& shown;
  publications& published;
  league_homes& homes;
  model_keeper& models;
  league_index& index;
  league_list& leagues;
  league_directory& directory;
};

/// A second set of those services, which reads from replicas. It is for visitors only, because its
/// rules can be stale.
struct replica_services {
  /// Both must outlive it.
  replica_services(gateway& runtime, replica_client& replicas);
  replica_services(const replica_services&) = delete;
  replica_services& operator=(const replica_services&) = delete;
  ~replica_services() { close(); }

  /// Finishes the reads that wait. Later ones fail at once.
  void close();

  const std::unique_ptr<nodes::league_access> access;
  shown_leagues shown;
  publications published;
  league_homes homes;
  /// Used only while a partition has no leader, and empty otherwise.
  model_keeper models{*access, model_upkeep::expire};
  league_index index{models};
  league_list leagues{index};
  league_directory directory{models, index};
};

} // namespace touchline::front
