#include "server/shared/gateway/league_problems.hpp"

#include "messages/league/privacy/query_subject.hpp"

namespace touchline::server {

front::problem removed_league() {
  return front::wrong(
    NOT_FOUND, phrase("route.league-or-season-not-found", "This league or season does not exist."));
}

front::problem administrators_only() {
  return front::wrong(FORBIDDEN, for_administrators_only());
}

front::problem private_league(const Grant& who) {
  if (who.account().empty())
    return front::wrong(UNAUTHENTICATED, phrase("route.private-league",
                                                "This league is private. Sign in to see it."));
  return front::wrong(FORBIDDEN,
                      phrase("route.private-league-other-account",
                             "This league is private, and your account does not belong to it. "
                             "Ask the league's administrators for access."));
}

front::problem suspended_league(const Grant& who) {
  return front::wrong(who.account().empty() ? UNAUTHENTICATED : FORBIDDEN,
                      phrase("route.suspended-not-published",
                             "This league is suspended. Only its own accounts can see it."));
}

phrase no_changes_while_suspended(const std::string& reason) {
  return phrase("route.suspended-no-changes",
                "This league is suspended, so it cannot be changed. Contact the server "
                "administrator, who gave this reason: {reason}",
                {{"reason", reason}});
}

std::optional<front::problem> check_reader(const Grant& who, std::string_view pyramid,
                                           const publication& rules, bool is_public) {
  if (may_read_entity(who, pyramid, rules, is_public))
    return std::nullopt;
  if (rules.is_suspended)
    return suspended_league(who);
  if (!may_read(who, pyramid, rules.disclosure, is_public))
    return private_league(who);
  if (rules.is_removed)
    return removed_league();
  const auto code = who.account().empty() ? UNAUTHENTICATED : FORBIDDEN;
  if (rules.published_to(who, pyramid) == NOT_PUBLISHED)
    return front::wrong(
      code,
      phrase(
        "route.competition-not-published",
        "This competition is not published. Sign in with an account of its league to see it."));
  return front::wrong(code,
                      phrase("route.results-not-published",
                             "This competition publishes fixtures only. Sign in with an account of "
                             "its league to see results and tables."));
}

} // namespace touchline::server
