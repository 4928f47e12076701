// Limits on the confirmation emails that visitors can ask for.
#pragma once

#include "server/shared/gateway/league_query.hpp"
#include "server/shared/settings/hosting_settings.hpp"
#include "touchline/rate_limiter.hpp"
#include "touchline/route.hpp"

#include <optional>
#include <string>

namespace touchline::server {

/// Hourly limits for each IP address, each recipient and each group, such as a league. Thread safe.
class link_request_limits {
public:
  explicit link_request_limits(const sign_up_rates& rates);

  /// Counts a request, or says how long to wait.
  std::optional<http_problem> take(const route_request& request, const league_query& query,
                                   const std::string& address, const std::string& group = {});

private:
  rate_limiter by_ip_address_;
  rate_limiter by_recipient_;
  rate_limiter by_group_;
};

} // namespace touchline::server
