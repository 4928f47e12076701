// A fixture list from wishes, for a league that has not accepted it yet: made beside the actors,
// and sent back to whoever asked. Nothing is stored.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace touchline::front {

/// How long a search may take at most, about, in seconds.
inline constexpr uint64_t max_draft_seconds = 10;

/// What is posted: {"wishes": "...", "teams": [...], "seed": 1, "seconds": 2}.
struct draft_request {
  std::string wishes;
  /// Names, unless the wishes have them. Here they may have commas.
  std::vector<std::string> teams;
  uint64_t seed = 0;
  uint64_t seconds = 2;
};

/// Lets whatever else the machine does go before the calling thread, for good.
void lower_search_priority();

tl::expected<draft_request, problem> read_draft_request(const http_request& request);

/// The list, what of the wishes it does not meet, and what would have to give. A season that has a
/// list already keeps it as far as it can.
http_response run_draft(nodes::league_access& league, const std::string& key,
                        const std::string& season, const draft_request& asked);

} // namespace touchline::front
