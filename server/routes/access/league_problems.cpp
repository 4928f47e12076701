#include "server/routes/access/league_problems.hpp"

namespace touchline::front {

problem removed_league() {
  return wrong(NOT_FOUND,
               phrase("route.league-or-season-not-found", "This league or season does not exist."));
}

problem administrators_only() {
  return wrong(FORBIDDEN, phrase("route.administrators-only",
                                 "Only the league's administrators can do this."));
}

problem private_league(const Grant& who) {
  if (who.account().empty())
    return wrong(UNAUTHENTICATED,
                 phrase("route.private-league", "This league is private. Sign in to see it."));
  return wrong(FORBIDDEN, phrase("route.private-league-other-account",
                                 "This league is private, and your account does not belong to it. "
                                 "Ask the league's administrators for access."));
}

} // namespace touchline::front
