#include "server/shared/gateway/league_problems.hpp"

#include "messages/league/privacy/query_subject.hpp"

namespace touchline::server {

http_problem removed_league() {
  return problem_of(
    NOT_FOUND, phrase("route.league-or-season-not-found", "This league or season does not exist."));
}

http_problem administrators_only() {
  return problem_of(FORBIDDEN, for_administrators_only());
}

http_problem private_league(const Grant& who) {
  if (who.account().empty())
    return problem_of(UNAUTHENTICATED,
                      phrase("route.private-league", "This league is private. Sign in to see it."));
  return problem_of(FORBIDDEN,
                    phrase("route.private-league-other-account",
                           "This league is private, and your account does not belong to it. "
                           "Ask the league's administrators for access."));
}

http_problem suspended_league(const Grant& who) {
  return problem_of(who.account().empty() ? UNAUTHENTICATED : FORBIDDEN,
                    phrase("route.suspended-not-published",
                           "This league is suspended. Only its own accounts can see it."));
}

phrase no_changes_while_suspended(const std::string& reason) {
  return phrase("route.suspended-no-changes",
                "This league is suspended, so it cannot be changed. Contact the server "
                "administrator, who gave this reason: {reason}",
                {{"reason", reason}});
}

std::optional<http_problem> check_reader(const Grant& who, std::string_view pyramid,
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
    return problem_of(
      code,
      phrase(
        "route.competition-not-published",
        "This competition is not published. Sign in with an account of its league to see it."));
  return problem_of(code,
                    phrase("route.results-not-published",
                           "This competition publishes fixtures only. Sign in with an account of "
                           "its league to see results and tables."));
}

} // namespace touchline::server
