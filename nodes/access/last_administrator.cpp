#include "nodes/access/last_administrator.hpp"

#include "actors/runtime/identity/identity.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/account_name.hpp"
#include "nodes/records/stored_state.hpp"

namespace touchline::nodes {

namespace {

constexpr std::string_view account_address_prefix = "identity/";

/// The role of an account that can sign in.
tl::expected<Role, refusal> active_role(const storage::store& from, const std::string& address) {
  const auto last = from.last_position(address);
  if (!last)
    return tl::unexpected{actors::to_refusal(last.error())};
  if (*last == 0)
    return ROLE_UNSPECIFIED;
  const auto state = read_state_of<actors::IdentityState>(from, address);
  if (!state)
    return refuse(UNAVAILABLE, state.error());
  return state->has_password() && !state->rights().suspended() ? state->rights().role()
                                                               : ROLE_UNSPECIFIED;
}

} // namespace

std::optional<refusal> check_last_administrator(const storage::store& from, const Grant& caller,
                                                const std::string& account) {
  const std::string tenant{tenant_of_account(account)};
  const auto is_administrator = caller.role() == LEAGUE_ADMINISTRATOR;
  const auto is_own = caller.account() == account;
  if (check_account(account) || (is_own && !is_administrator)
      || (!is_own && is_administrator && tenant_of_account(caller.account()) == tenant))
    return std::nullopt;
  const std::string prefix{account_address_prefix};
  const auto own = active_role(from, prefix + account);
  if (!own || *own != LEAGUE_ADMINISTRATOR)
    return own ? std::nullopt : std::optional{own.error()};
  const auto addresses = addresses_with(from, tenant.empty() ? prefix : prefix + tenant + '/');
  if (!addresses)
    return refusal{UNAVAILABLE, addresses.error()};
  for (const auto& address : *addresses) {
    const auto other = address.substr(prefix.size());
    if (other == account || tenant_of_account(other) != tenant)
      continue;
    const auto role = active_role(from, address);
    if (!role)
      return role.error();
    if (*role == LEAGUE_ADMINISTRATOR || *role == OPERATOR)
      return std::nullopt;
  }
  return refusal{CONFLICT,
                 phrase("account.last-administrator",
                        "The account {account} is the only administrator who can sign in, so it "
                        "cannot be deleted. Add another administrator first.",
                        {{"account", account}})};
}

} // namespace touchline::nodes
