// The list of accounts, for GET /v1/accounts.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "nodes/front/api/custom_route.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <functional>
#include <string>

namespace touchline::front {

/// Accounts on a page by default, and at most.
inline constexpr std::size_t default_listed_accounts = 100;
inline constexpr std::size_t max_listed_accounts = 1'000;

/// Which accounts to list.
struct account_query {
  /// Empty for all accounts.
  std::string tenant;
  /// Only the accounts that belong to no tenant.
  bool is_global = false;
  std::string after;
  std::size_t limit = default_listed_accounts;
};

/// Reads the parameters `global`, `after` and `limit`, and the tenant if its parameter has a name.
tl::expected<account_query, problem> read_account_query(const http_request& request,
                                                        const std::string& tenant_parameter = {});

/// Responds with `{"accounts":[…],"next":…}` by name, as account.get has each; `next` is null on
/// the last page. `show` may clear fields of an account, or return false to leave it out. The
/// caller checks the permission.
void list_accounts(gateway& services, const shared_exchange& x, const account_query& query,
                   const std::function<bool(AccountDetails&)>& show = {});

/// The description of a route that answers with `list_accounts`.
route_description describe_account_list(std::string summary);

/// Whether any account has a password. Blocks.
tl::expected<bool, problem> has_active_account(gateway& services);

} // namespace touchline::front
