// The rights of a subscriber to match alerts. These functions block.
#pragma once

#include "messages/league/push/push.hpp"
#include "server/shared/gateway/league_services.hpp"
#include "server/site/team_fixtures.hpp"

#include <string>

namespace touchline::server {

/// The rights of a subscriber without an account.
Grant anonymous_follower();

/// The rights of a request's token, or of a visitor if it has none.
tl::expected<Grant, http_problem> rights_of_request(league_services& services,
                                                    const front::exchange& x);

/// The current rights of the account that subscribed. UNAUTHENTICATED if it has been deleted,
/// or if the session has been revoked, as by a new password. A session that expires keeps its
/// alerts.
tl::expected<Grant, http_problem> rights_of_follower(league_services& services,
                                                     const PushFollow& follow);

/// See `check_team_link`.
tl::expected<shared_team, http_problem> wait_for_team_link(league_services& services,
                                                           const std::string& key);

} // namespace touchline::server
