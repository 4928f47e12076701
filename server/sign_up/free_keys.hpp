// Chooses the key of a league that signs up.
#pragma once

#include "touchline/message.hpp"

#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

namespace touchline::nodes {
class league_access;
} // namespace touchline::nodes

namespace touchline::server {

/// Keys for a league of this name under which nothing is or was stored, best first. The last has a
/// random suffix, in case somebody else takes the others meanwhile. Blocks.
tl::expected<std::vector<std::string>, refusal> free_league_keys(const nodes::league_access& access,
                                                                 std::string_view name);

} // namespace touchline::server
