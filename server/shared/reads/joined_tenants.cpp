#include "server/shared/reads/joined_tenants.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/pyramid.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

/// The description is empty for a key without one.
tl::expected<League, refusal> stored_description(stored_entities from, const std::string& key) {
  const auto address = "pyramid/" + key;
  const auto last = from.last_position(address);
  if (!last)
    return refuse(UNAVAILABLE, last.error().text);
  if (*last == 0)
    return League{};
  const auto state = from.state<actors::PyramidState>(address);
  if (!state)
    return refuse(UNAVAILABLE, state.error().text);
  return actors::league_of(*state, key);
}

} // namespace

tl::expected<std::vector<std::string>, refusal> joined_tenants(stored_entities from,
                                                               const std::string& tenant) {
  const auto own = stored_description(from, tenant);
  if (!own)
    return tl::unexpected{own.error()};
  const auto main_key = own->joined_to().empty() ? tenant : own->joined_to();
  const auto main = stored_description(from, main_key);
  if (!main)
    return tl::unexpected{main.error()};
  if (main_key != tenant && main->pyramid().empty())
    return std::vector{main_key, tenant};
  std::vector keys{main_key};
  for (const auto& key : actors::member_pyramids(*main)) {
    const auto member = stored_description(from, key);
    if (!member)
      return tl::unexpected{member.error()};
    if (member->pyramid().empty() || member->joined_to() == main_key)
      keys.push_back(key);
  }
  return std::ranges::count(keys, tenant) > 0 ? keys : std::vector{tenant};
}

} // namespace touchline::server
