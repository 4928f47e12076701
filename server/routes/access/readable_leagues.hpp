// Finds out which of several leagues a caller may read.
#pragma once

#include "server/routes/access/publications.hpp"

#include <functional>
#include <map>
#include <set>
#include <string>

namespace touchline::front {

/// The rules of the leagues that a caller may read, by key.
using readable_leagues = std::map<std::string, publication, std::less<>>;

/// Calls `done` once, at once or later, on any thread: with those of `pyramids` that are neither
/// private nor removed for the caller, or with a problem if that is not known for one of them.
void find_readable_leagues(publications& published, const std::set<std::string>& pyramids,
                           const Grant& who, bool has_public_reads,
                           std::function<void(tl::expected<readable_leagues, problem>)> done);

/// The address that stands for a whole league, with all of its divisions, in `publications`.
std::string whole_league_address(const std::string& pyramid);

} // namespace touchline::front
