// What a league's records say about each player key, account and name, before it is known which of
// them are the same person.
#pragma once

#include "nodes/erasure/stored_texts.hpp"
#include "server/people/person.hpp"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace touchline::people {

struct league_traces {
  /// One entry for each player key, and for each holder of an account.
  std::vector<person> keyed;
  /// One entry for each name that appears without a key.
  std::vector<person> unkeyed;
  /// The player keys that stand for one player, because their team was carried into another league.
  std::vector<std::pair<tenant_key, tenant_key>> carried;
  std::map<tenant_key, std::string> team_names;
  /// By tenant, as from `read_sightings`.
  std::map<std::string, std::vector<nodes::person_sighting>> sightings;
  /// By tenant.
  std::map<std::string, std::vector<nodes::stored_text>> texts;
};

/// The directory's id for a player key. `league` is the key of the main tenant.
std::string player_id(const std::string& league, const tenant_key& player);

/// Reads all records of the tenants, of which the first is the main one.
storage::result<league_traces> read_traces(const storage::store& from,
                                           const std::vector<std::string>& tenants);

} // namespace touchline::people
