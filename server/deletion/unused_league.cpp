#include "server/deletion/unused_league.hpp"

#include "actors/league/sign_up/sign_up_register.hpp"
#include "messages/league/administration/hosting.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/tenant_deletion.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

namespace {

constexpr int64_t unused_league_settle_ms = 10'000;

/// Whether the league has an entity that its sign-up did not create.
tl::expected<bool, refusal> has_own_entities(const entity_access& access, entity_client& client,
                                             const std::string& pyramid) {
  const auto addresses = access.stored().addresses_of_tenant(pyramid);
  if (!addresses)
    return tl::unexpected{addresses.error()};
  for (const auto& address : *addresses) {
    const auto kind = kind_of(address);
    if (kind == "team-manager" || kind == "mail-manager"
        || address == "identity/" + actors::first_administrator(pyramid))
      continue;
    if (kind != "identity")
      return true;
    // A sign-in with a mistyped user name leaves an entity without an account.
    AccountGet question;
    question.set_account(address.substr(kind.size() + 1));
    if (const auto account = client.ask(question); account || account.error().code != NOT_FOUND)
      return account.map([](const auto&) { return true; });
  }
  return false;
}

/// The team manager exists already, so a closed key does not stop its commands. It checks and
/// deletes itself in one step instead. NOT_FOUND means that an earlier attempt did that.
tl::expected<bool, refusal> abandon_team_manager(entity_client& client,
                                                 const std::string& pyramid) {
  LeagueAbandon abandon;
  abandon.set_pyramid(pyramid);
  const auto done = client.ask(abandon);
  if (done || done.error().code == NOT_FOUND)
    return true;
  if (done.error().code == CONFLICT)
    return false;
  return tl::unexpected{done.error()};
}

} // namespace

tl::expected<bool, refusal> is_league_used(const entity_access& access, entity_client& client,
                                           const std::string& pyramid) {
  const auto records = access.stored().last_position("team-manager/" + pyramid);
  if (!records)
    return tl::unexpected{records.error()};
  // The first record is the sign-up's league.hold.
  if (*records > 1)
    return true;
  return has_own_entities(access, client, pyramid);
}

tl::expected<bool, refusal> is_league_suspended(entity_client& client, const std::string& pyramid) {
  HostingGet question;
  question.set_pyramid(pyramid);
  return client.ask(std::move(question)).map(&LeagueHosting::has_suspension);
}

tl::expected<bool, refusal> close_unused_league(nodes::league_access& access, entity_client& client,
                                                const std::string& pyramid) {
  if (const auto closed = nodes::close_tenant(access, pyramid); !closed)
    return tl::unexpected{closed.error()};
  // A closed key gets no new entities, so the answer is final once those under way are stored.
  const bool is_settled = access.settle(unused_league_settle_ms);
  auto is_unused = has_own_entities(access, client, pyramid).map(std::logical_not{});
  if (is_unused && *is_unused) {
    // A message of any league can be stuck for long. Keep this league rather than its key closed,
    // unless an earlier attempt has begun to delete it.
    if (!is_settled && access.stored().last_position("team-manager/" + pyramid).value_or(1) == 1)
      is_unused = false;
    else
      is_unused = abandon_team_manager(client, pyramid);
  }
  if (is_unused && !*is_unused)
    return nodes::reopen_tenant(access, pyramid).map([] { return false; });
  return is_unused;
}

} // namespace touchline::server
