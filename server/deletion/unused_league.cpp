#include "server/deletion/unused_league.hpp"

#include "actors/league/sign_up/sign_up_register.hpp"
#include "messages/league/administration/hosting.hpp"
#include "messages/runtime/catalogue.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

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

} // namespace touchline::server
