// What a link for parents shows. It is read with the server's own rights, whatever the league shows
// to visitors, so only the fields that are named here may reach the answer.
#pragma once

#include "messages/league/site/team_link.pb.h"
#include "server/exports/league_icalendar.hpp"
#include "server/shared/gateway/league_services.hpp"

#include <tl/expected.hpp>

#include <functional>
#include <string>
#include <vector>

namespace touchline::server {

/// The team that a link was made for, and the current rights of its maker.
struct shared_team {
  Grant maker;
  team_place place;
};

using shared_team_callback = std::function<void(const tl::expected<shared_team, http_problem>&)>;

/// UNAUTHENTICATED if the link no longer works. `done` is called at once or later, on any thread.
void check_team_link(league_services& services, const std::string& key,
                     const shared_team_callback& done);

/// A team's matches in its current season.
struct shared_fixtures {
  /// The team's key in `parts`.
  std::string team;
  std::string name;
  std::string league_name;
  /// Its division and cups, with only its own matches, and without people, results or notes.
  std::vector<calendar_part> parts;
};

/// Follows the team if it has moved into another league. UNAUTHENTICATED if `maker` may no longer
/// share it, and NOT_FOUND if it has left. Blocks.
tl::expected<shared_fixtures, http_problem> read_shared_fixtures(league_services& services,
                                                                 const Grant& maker,
                                                                 const team_place& place);

/// The same matches as one list.
TeamFixtures list_shared_fixtures(const shared_fixtures& from);

} // namespace touchline::server
