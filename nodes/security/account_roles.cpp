#include "nodes/security/account_roles.hpp"

#include "messages/runtime/access_policy.hpp"

#include <algorithm>

namespace touchline::nodes {

std::vector<std::string> account_roles() {
  std::vector<std::string> names;
  for (const auto& role : policy().roles())
    names.emplace_back(role.name);
  return names;
}

Role role_named(std::string_view name) {
  const auto all = policy().roles();
  const auto at = std::ranges::find(all, name, &role_info::name);
  return at == all.end() ? ROLE_UNSPECIFIED : at->role;
}

std::string_view name_of_role(Role role) {
  const auto* found = policy().find_role(role);
  return found ? found->name : std::string_view{};
}

} // namespace touchline::nodes
