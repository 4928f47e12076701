#include "messages/runtime/account_name.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/text.hpp"

namespace touchline {

std::optional<phrase> check_account(std::string_view account) {
  constexpr field_name whole{"account.name", "The user name"};
  constexpr field_name last_part{"account.name-after-slash",
                                 "The part of the user name after the slash"};
  auto slash = account.find('/');
  if (slash == std::string_view::npos)
    return check_key(whole, account);
  if (auto wrong = policy().check_tenant(account.substr(0, slash)))
    return wrong;
  return check_key(last_part, account.substr(slash + 1));
}

std::string_view tenant_of_account(std::string_view account) {
  auto slash = account.find('/');
  return slash == std::string_view::npos ? std::string_view{} : account.substr(0, slash);
}

} // namespace touchline
