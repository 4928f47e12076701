// Which seasons there are. An address alone does not say it: a season may have been removed, or
// only asked for.
#pragma once

#include "storage/store.hpp"

#include <string>
#include <vector>

namespace touchline::nodes {

/// Whether the fixture manager at an address has a season.
storage::result<bool> has_season(const storage::store& from, const std::string& address);

/// The seasons of a league by key, the newest last, of at most `limit` addresses.
storage::result<std::vector<std::string>> seasons_of(const storage::store& from,
                                                     const std::string& league, std::size_t limit);

} // namespace touchline::nodes
