// Finds the accounts that have an email address, through the index in actors/runtime/identity/.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::front {

/// Accounts of one address whose passwords are tried, or that get a password reset email.
inline constexpr std::size_t max_accounts_per_sign_in = 8;

/// Whether a person typed an email address. No user name contains an @.
inline bool is_email_address(std::string_view typed) {
  return typed.find('@') != std::string_view::npos;
}

/// The user name that a person means: in lower case, and without spaces around it.
std::string typed_user_name(std::string_view typed);

/// The refusal of an email address in a URL, which proxies log. `route` takes it in the body.
problem email_address_in_url(const std::string& route);

/// Thread safe.
class email_directory {
public:
  using accounts_callback = std::function<void(std::vector<AccountDetails>)>;

  /// `services` must outlive it.
  explicit email_directory(gateway& services) : services_{services} {}

  /// Calls `found`, which may block, with up to `max_accounts_per_sign_in` accounts: those that
  /// have a password first, and otherwise in the order in which they got the address. If the
  /// address is invalid or the index cannot be read, refuses the request instead.
  void find(const shared_exchange& x, const std::string& address, accounts_callback found);

private:
  tl::expected<void, refusal> complete_index(actors::client& client);

  gateway& services_;
  /// Only for the jobs of `gateway_pools::email_lookups`.
  bool is_complete_ = false;
};

} // namespace touchline::front
