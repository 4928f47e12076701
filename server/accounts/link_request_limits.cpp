#include "server/accounts/link_request_limits.hpp"

#include "actors/runtime/identity/email_index.hpp"
#include "nodes/front/dispatch/exchange.hpp"
#include "nodes/front/http/network_list.hpp"

namespace touchline::server {

uint32_t mailbox_hash(const nodes::identity_key& key, const std::string& address) {
  auto local = address.substr(0, address.find_first_of("+@"));
  std::erase(local, '.');
  const auto signature = key.sign("touchline sign-up mailbox",
                                  actors::email_digest(local + address.substr(address.rfind('@'))));
  uint32_t hash = 0;
  for (const char byte : signature.substr(0, sizeof(hash)))
    hash = (hash << 8U) | static_cast<unsigned char>(byte);
  return hash;
}

link_request_limits::link_request_limits(front::gateway& services, const sign_up_rates& rates)
  : services_{services},
    by_ip_address_{rates.per_ip_address, std::chrono::hours{1}},
    by_recipient_{rates.per_recipient, std::chrono::hours{1}},
    by_group_{rates.total, std::chrono::hours{1}} {}

/// In this order, so that one caller's refused requests do not use up the others' share.
std::optional<front::problem> link_request_limits::take(const front::exchange& x,
                                                        const std::string& address,
                                                        const std::string& group) {
  constexpr int64_t minute_ms = 60'000;
  const auto now_ms = services_.time.steady_ms();
  auto wait = by_ip_address_.take(front::own_network(x.request.peer), now_ms);
  if (wait == 0)
    wait = by_recipient_.take(std::to_string(mailbox_hash(services_.key, address)), now_ms);
  if (wait == 0)
    wait = by_group_.take(group, now_ms);
  if (wait == 0)
    return std::nullopt;
  auto why = front::wrong(
    OVERLOADED, phrase("sign-up.too-many-requests",
                       "Too many links have been requested. Check your inbox and spam folder, "
                       "or try again in {minutes, plural, one {# minute} other {# minutes}}.",
                       {{"minutes", (wait + minute_ms - 1) / minute_ms}}));
  why.retry_after_ms = wait;
  return why;
}

} // namespace touchline::server
