// Which seasons there are. An address alone does not say it: a season may have been removed, or
// only asked for.
#pragma once

#include "storage/store.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// Whether the fixture manager at an address has a season.
storage::result<bool> has_season(const storage::store& from, const std::string& address);

/// The seasons of a league by key, the newest last, of at most `limit` addresses.
storage::result<std::vector<std::string>> seasons_of(const storage::store& from,
                                                     const std::string& league, std::size_t limit);

/// The keys under which a league has records, in order. Some may have no season: see `has_season`.
storage::result<std::vector<std::string>> season_keys_of(const storage::store& from,
                                                         const std::string& league);

/// The newest `count` seasons of a league, the newest last. Only those with a key less than
/// `before`, unless that is empty. It reads no records of older seasons.
storage::result<std::vector<std::string>> newest_seasons_of(const storage::store& from,
                                                            const std::string& league,
                                                            std::size_t count,
                                                            const std::string& before = {});

} // namespace touchline::server
