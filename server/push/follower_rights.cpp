#include "server/push/follower_rights.hpp"

#include "messages/runtime/permissions.hpp"
#include "touchline/entity_access.hpp"

#include <future>
#include <memory>
#include <utility>

namespace touchline::server {

namespace {

/// Gives `start` a callback, and waits for its argument.
template <class Value, class Start>
tl::expected<Value, http_problem> wait_for_callback(const Start& start) {
  const auto promise = std::make_shared<std::promise<tl::expected<Value, http_problem>>>();
  auto result = promise->get_future();
  // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
  start([promise](const tl::expected<Value, http_problem>& x) { promise->set_value(x); });
  return result.get();
}

tl::expected<Grant, http_problem> with_joined_leagues(league_services& services,
                                                      const Grant& stored) {
  return wait_for_callback<Grant>(
    [&](const front::grant_callback& done) { extend_grant(services.rules, stored, done); });
}

} // namespace

Grant anonymous_follower() {
  Grant out;
  out.set_role(VIEWER);
  return out;
}

tl::expected<Grant, http_problem> rights_of_request(league_services& services,
                                                    const front::exchange& x) {
  const auto token = front::gatekeeper::token_of(x.request).value_or("");
  if (token.empty())
    return anonymous_follower();
  auto stored = wait_for_callback<Grant>(
    [&](const front::grant_callback& done) { services.base.tokens.authenticate(token, done); });
  if (!stored)
    return stored;
  if (is_service(stored->account()))
    return anonymous_follower();
  return with_joined_leagues(services, *stored);
}

tl::expected<Grant, http_problem> rights_of_follower(league_services& services,
                                                     const PushFollow& follow) {
  const tl::unexpected revoked{problem_of({UNAUTHENTICATED, {}})};
  AccountGet question;
  question.set_account(follow.account());
  const auto account = services.client()->ask(question);
  if (!account && account.error().code != NOT_FOUND && account.error().code != INVALID_ARGUMENT)
    return tl::unexpected{problem_of(account.error())};
  if (!account || account->suspended())
    return revoked;
  const auto is_revoked
    = services.published.is_session_revoked(follow.account(), follow.signed_in_ms());
  if (!is_revoked)
    return tl::unexpected{is_revoked.error()};
  if (*is_revoked)
    return revoked;
  Grant stored;
  stored.set_account(account->account());
  stored.set_role(account->role());
  *stored.mutable_teams() = account->teams();
  *stored.mutable_duties() = account->duties();
  auto rights = with_joined_leagues(services, stored);
  if (!rights && rights.error().code == FORBIDDEN)
    return revoked;
  return rights;
}

tl::expected<shared_team, http_problem> wait_for_team_link(league_services& services,
                                                           const std::string& key) {
  return wait_for_callback<shared_team>(
    [&](const shared_team_callback& done) { check_team_link(services, key, done); });
}

} // namespace touchline::server
