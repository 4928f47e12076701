#include "server/accounts/link_request_limits.hpp"

#include "server/accounts/account_lookups.hpp"

namespace touchline::server {

link_request_limits::link_request_limits(const sign_up_rates& rates)
  : by_ip_address_{rates.per_ip_address, std::chrono::hours{1}},
    by_recipient_{rates.per_recipient, std::chrono::hours{1}},
    by_group_{rates.total, std::chrono::hours{1}} {}

/// In this order, so that one caller's refused requests do not use up the others' share.
std::optional<http_problem> link_request_limits::take(const route_request& request,
                                                      const league_query& query,
                                                      const std::string& address,
                                                      const std::string& group) {
  constexpr int64_t minute_ms = 60'000;
  const auto now_ms = query.services.base.time.steady_ms();
  auto wait = by_ip_address_.take(request.client_network, now_ms);
  if (wait == 0)
    wait = by_recipient_.take(std::to_string(mailbox_hash(*query.current.key(), address)), now_ms);
  if (wait == 0)
    wait = by_group_.take(group, now_ms);
  if (wait == 0)
    return std::nullopt;
  auto why = problem_of(
    OVERLOADED, phrase("sign-up.too-many-requests",
                       "Too many links have been requested. Check your inbox and spam folder, "
                       "or try again in {minutes, plural, one {# minute} other {# minutes}}.",
                       {{"minutes", (wait + minute_ms - 1) / minute_ms}}));
  why.retry_after_ms = wait;
  return why;
}

} // namespace touchline::server
