// What a league's administrators have decided about records that look alike.
#pragma once

#include "messages/runtime/error.hpp"
#include "server/people/league_traces.hpp"

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace touchline::people {

struct recorded_links {
  /// Each key, with the key of the person that it was merged into.
  std::vector<std::pair<tenant_key, tenant_key>> merged;
  /// Each pair is listed in both orders.
  std::set<std::pair<tenant_key, tenant_key>> different;
};

tl::expected<recorded_links, refusal> read_links(const storage::store& from,
                                                 const std::vector<std::string>& tenants);

bool are_recorded_as_different(const recorded_links& links, const person& a, const person& b);

} // namespace touchline::people
