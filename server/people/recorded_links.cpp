#include "server/people/recorded_links.hpp"

#include "actors/league/people/people.hpp"
#include "server/people/league_states.hpp"

namespace touchline::people {

tl::expected<recorded_links, refusal> read_links(const storage::store& from,
                                                 const std::vector<std::string>& tenants) {
  recorded_links out;
  const auto add = [&out](const std::string& tenant, auto&, const actors::PeopleState& state) {
    const auto identities = actors::identities_of(state);
    for (const auto& merged : identities.people())
      for (const auto& id : merged.ids())
        out.merged.emplace_back(tenant_key{tenant, id}, tenant_key{tenant, merged.ids(0)});
    for (const auto& pair : identities.different()) {
      out.different.emplace(tenant_key{tenant, pair.person()}, tenant_key{tenant, pair.other()});
      out.different.emplace(tenant_key{tenant, pair.other()}, tenant_key{tenant, pair.person()});
    }
  };
  return visit_states<actors::PeopleState>(from, tenants, "people/", add).map([&out] {
    return std::move(out);
  });
}

bool are_recorded_as_different(const recorded_links& links, const person& a, const person& b) {
  for (const auto& x : a.keys)
    for (const auto& y : b.keys)
      if (links.different.contains({{x.tenant, x.id}, {y.tenant, y.id}}))
        return true;
  return false;
}

} // namespace touchline::people
