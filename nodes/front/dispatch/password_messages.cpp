#include "nodes/front/dispatch/password_messages.hpp"

#include "messages/runtime/account_name.hpp"
#include "messages/runtime/catalogue_check.hpp"
#include "messages/runtime/permissions.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/accounts/email_directory.hpp"

#include <spdlog/spdlog.h>

namespace touchline::front {

origin password_origin(const gateway& services, const exchange& x, const std::string& account,
                       const std::string& source) {
  auto by = x.sender();
  by.from = std::string{front_origin} + source;
  // A device that has signed in before is not delayed by others who guess from the same address.
  if (auto token = gatekeeper::token_of(x.request))
    if (auto device = services.tokens.device_of(*token, account); !device.empty())
      by.from += " token " + device;
  return by;
}

void log_password_use(const exchange& x, const std::string& account, bool has_succeeded) {
  // An invalid name may be a mistyped email address or a password.
  spdlog::info("{} for {} from {}: {}", x.operation,
               check_account(account) ? "an invalid user name" : "account " + excerpt(account),
               excerpt(x.request.peer), has_succeeded ? "succeeded" : "refused");
}

void serve_password(gateway& services, const shared_exchange& x, const std::string& account,
                    password_operation operation) {
  const auto by = password_origin(services, *x, account, own_network(x->request.peer));
  run_on(services.pools.account_jobs, x,
         [&services, account, by, operation = std::move(operation)](const exchange& y) {
           auto client = services.client_for(by);
           nodes::authentication door{*client, services.key, services.time};
           auto out = operation(account, door);
           services.tokens.forget(account);
           constexpr unsigned first_refusal = 400;
           log_password_use(y, account, out.status < first_refusal);
           return out;
         });
}

void serve_password_message(gateway& services, const shared_exchange& x) {
  const auto& info = *x->where.found->info;
  if (x->where.malformed || x->where.fields.empty()) {
    auto why = wrong(INVALID_ARGUMENT, "The URL's path cannot be decoded.");
    constexpr unsigned bad_request = 400;
    why.status = bad_request;
    return x->refuse(why);
  }
  const auto named = typed_user_name(x->where.fields.front().second);
  if (is_email_address(named)) {
    // Traces record the path.
    x->request.path = x->where.found->path;
    if (info.number == number_of<TokenIssue>)
      return x->refuse(email_address_in_url("POST /v1/tokens"));
  }
  if (!is_sign_in(*info.descriptor)) {
    // These messages are all about the sender's own account, so any message that names it will do.
    AccountSetPassword message;
    message.set_account(named);
    if (auto forbidden = check_permission(*x->holder, info, message))
      return x->refuse(problem_of(*forbidden));
  }
  serve_password(
    services, x, named,
    [&services, x, number = info.number](const std::string& account, nodes::authentication& door) {
      return run_credential_operation(number, account, x->request, door, services.key);
    });
}

} // namespace touchline::front
