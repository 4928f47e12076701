#include "nodes/front/dispatch/password_messages.hpp"

#include "messages/runtime/permissions.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/accounts/credentials.hpp"

#include <spdlog/spdlog.h>

namespace touchline::front {

void serve_password_message(gateway& services, const shared_exchange& x) {
  const auto& info = *x->where.found->info;
  if (x->where.malformed || x->where.fields.empty()) {
    auto why = wrong(INVALID_ARGUMENT, "The URL's path cannot be decoded.");
    constexpr unsigned bad_request = 400;
    why.status = bad_request;
    return x->refuse(why);
  }
  auto account = x->where.fields.front().second;
  if (info.number == number_of<AccountSetPassword>) {
    AccountSetPassword message;
    message.set_account(account);
    if (auto forbidden = check_permission(*x->holder, info, message))
      return x->refuse(problem_of(*forbidden));
  }
  auto by = x->sender();
  by.from = std::string{front_origin} + own_network(x->request.peer);
  // Who was here with the password before does not wait for others who guess from the same address.
  if (auto token = gatekeeper::token_of(x->request))
    if (auto device = services.tokens.device_of(*token, account); !device.empty())
      by.from += " token " + device;
  run_on(
    services.account_worker, x, [&services, account, by, number = info.number](const exchange& y) {
      auto client = services.client_for(by);
      nodes::authentication door{*client, services.key, services.time};
      auto out = run_credential_operation(number, account, y.request, door, services.key);
      services.tokens.forget(account);
      constexpr unsigned first_refusal = 400;
      spdlog::info("{} for account {} from {}: {}", y.operation, excerpt(account),
                   excerpt(y.request.peer), out.status < first_refusal ? "succeeded" : "refused");
      return out;
    });
}

} // namespace touchline::front
