// Which seasons there are. An address alone does not say it: a season may have been removed, or
// only asked for.
#pragma once

#include "touchline/entity_access.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// Whether the fixture manager at an address has a season.
tl::expected<bool, refusal> has_season(stored_entities from, const std::string& address);

/// The seasons of a league by key, the newest last, of at most `limit` addresses.
tl::expected<std::vector<std::string>, refusal> seasons_of(stored_entities from,
                                                           const std::string& league,
                                                           std::size_t limit);

/// The keys under which a league has records, in order. Some may have no season: see `has_season`.
tl::expected<std::vector<std::string>, refusal> season_keys_of(stored_entities from,
                                                               const std::string& league);

/// The newest `count` seasons of a league, the newest last. Only those with a key less than
/// `before`, unless that is empty. It reads no records of older seasons.
tl::expected<std::vector<std::string>, refusal> newest_seasons_of(stored_entities from,
                                                                  const std::string& league,
                                                                  std::size_t count,
                                                                  const std::string& before = {});

} // namespace touchline::server
