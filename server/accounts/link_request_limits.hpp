// Limits on the confirmation emails that visitors can ask for.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "server/shared/settings/hosting_settings.hpp"

#include <optional>
#include <string>

namespace touchline::server {

/// The same for "Jo.Smith+cup@example.org" and "josmith@example.org", which often share an inbox.
/// It is too short to identify an address, which must be valid.
uint32_t mailbox_hash(const nodes::identity_key& key, const std::string& address);

/// Hourly limits for each IP address, each recipient and each group, such as a league. Thread safe.
class link_request_limits {
public:
  /// `services` must outlive it.
  link_request_limits(front::gateway& services, const sign_up_rates& rates);

  /// Counts a request, or says how long to wait.
  std::optional<front::problem> take(const front::exchange& x, const std::string& address,
                                     const std::string& group = {});

private:
  front::gateway& services_;
  front::rate_limiter by_ip_address_;
  front::rate_limiter by_recipient_;
  front::rate_limiter by_group_;
};

} // namespace touchline::server
