#include "server/accounts/reading_links.hpp"

#include "messages/league/clubs/teams.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/privacy/committee.hpp"
#include "messages/league/privacy/committee_messages.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/privacy/link_accounts.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/direct_json.hpp"
#include "messages/runtime/revision.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "server/shared/gateway/link_keys.hpp"
#include "server/shared/gateway/moved_teams.hpp"
#include "touchline/signing.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <future>
#include <optional>
#include <utility>
#include <vector>

namespace touchline::server {

namespace {

using nlohmann::json;

constexpr size_t drawn_bytes = 16;

/// Earlier revisions refuse to change the account of a link that has a team.
constexpr uint32_t team_link_revision = 4;

constexpr field_name link_name{"route.link-name", "The link's name"};

constexpr std::array link_fields{
  front::credential_field{"name", "string", true, "A label that says what the link is for"},
  front::credential_field{"league", "string", false, "The key of the league to read"},
  front::credential_field{"reads", "string", false, "calendars (the default), league or team"},
  front::credential_field{"team", "string", false, "The key of the team to read"}};

/// Blocks.
bool is_handed_on(publications& records, const Grant& holder, const std::string& link) {
  auto result = std::make_shared<std::promise<bool>>();
  auto found = result->get_future();
  records.find_handed_on(holder.account(), link, [result](std::optional<bool> handed_on) {
    result->set_value(handed_on.value_or(false));
  });
  return found.get();
}

/// The accounts of a holder's links have this and a number: "en/jane-link-1".
std::string link_prefix(const std::string& pyramid, const Grant& holder) {
  const auto& own = holder.account();
  return pyramid + '/' + own.substr(own.find('/') + 1) + std::string{link_account_part};
}

/// The accounts with a prefix, in order. They are numbered without gaps, so reading stops after the
/// first batch that ends with a missing one. Blocks.
tl::expected<std::vector<std::optional<AccountDetails>>, front::problem> read_links(
  const std::string& prefix, const Grant& holder, const link_services& services) {
  std::vector<std::optional<AccountDetails>> out;
  std::optional<front::problem> failure;
  while (out.size() < max_links + max_team_links && (out.empty() || out.back())) {
    out.resize(out.size() + max_links);
    for (size_t i = out.size() - max_links; i < out.size(); ++i) {
      AccountGet get;
      get.set_account(prefix + std::to_string(i + 1));
      services.client.post("links/" + get.account(), get, [&out, &failure, i](const answer& x) {
        if (AccountDetails details; x.ok() && details.ParseFromString(x.body))
          out[i] = std::move(details);
        else if (x.code != NOT_FOUND && x.code != INVALID_ARGUMENT)
          failure = front::problem_of({x.ok() ? DAMAGED : x.code, x.text});
      });
    }
    services.client.finish();
  }
  if (failure)
    return tl::unexpected{*failure};
  // The links of a previous holder count as revoked, which frees their places.
  for (auto& link : out)
    if (link && !link->suspended() && is_handed_on(services.records, holder, link->account()))
      link->set_suspended(true);
  return out;
}

Link describe_link(const AccountDetails& x) {
  Link out;
  out.set_link(x.account());
  out.set_name(x.name());
  out.set_league(std::string{tenant_of_account(x.account())});
  if (!x.teams().empty())
    out.set_team(x.teams(0));
  return out;
}

front::http_response done_with(const Link& body, unsigned status = 200) {
  front::http_response out;
  out.status = status;
  out.body = direct_json(body);
  out.set("Content-Type", "application/json");
  out.set("Cache-Control", "no-store");
  return out;
}

/// The pyramid of a league that somebody names, or his own.
tl::expected<std::string, front::problem> pyramid_for(const std::string& league,
                                                      const Grant& holder) {
  auto own = std::string{tenant_of_account(holder.account())};
  auto asked = league.empty() ? own : std::string{pyramid_of(league)};
  if (asked.empty())
    return tl::unexpected{front::wrong(
      INVALID_ARGUMENT,
      phrase("route.link-needs-league", "Choose the league that the link is for."), "league")};
  if (auto why = check_key(field_names::league_key, asked))
    return tl::unexpected{front::wrong(INVALID_ARGUMENT, *why, "league")};
  if (!own.empty() && !belongs_to(holder, asked))
    return tl::unexpected{
      front::wrong(FORBIDDEN, phrase("route.link-other-league",
                                     "The account {account} can only have links to its own league.",
                                     {{"account", excerpt(holder.account())}}))};
  // A link of the holder's own league also reads the leagues that are joined with it.
  return own.empty() ? asked : own;
}

tl::expected<AccountDetails, front::problem> send(actors::client& client, const auto& message) {
  auto reply = client.ask(random_hex(drawn_bytes), message);
  AccountDetails details;
  if (reply.ok() && details.ParseFromString(reply.body))
    return details;
  return tl::unexpected{front::problem_of({reply.ok() ? DAMAGED : reply.code, reply.text})};
}

/// An account that was revoked before is taken again: a new invitation makes its old keys void.
tl::expected<AccountDetails, front::problem> make_link(const AccountCreate& wanted, bool is_new,
                                                       actors::client& client) {
  if (is_new)
    return send(client, wanted);
  AccountInvite invite;
  invite.set_account(wanted.account());
  if (auto invited = send(client, invite); !invited)
    return invited;
  AccountUpdate update;
  update.set_account(wanted.account());
  update.set_name(wanted.name());
  // Giving the role replaces the team of the earlier link, even with none.
  update.set_role(VIEWER);
  *update.mutable_teams() = wanted.teams();
  update.set_suspended(false);
  return send(client, update);
}

tl::expected<link_scope, front::problem> scope_of_link(const json& body) {
  const bool has_team = !body.value("team", std::string{}).empty();
  const auto reads = body.value("reads", std::string{has_team ? "team" : "calendars"});
  if (reads != "calendars" && reads != "league" && reads != "team")
    return tl::unexpected{
      front::wrong(INVALID_ARGUMENT, R"(reads must be "calendars", "league" or "team".)", "reads")};
  if (has_team != (reads == "team"))
    return tl::unexpected{front::wrong(
      INVALID_ARGUMENT, R"(Give a team's key in team if reads is "team", and only then.)", "team")};
  if (has_team)
    return link_scope::team;
  return reads == "calendars" ? link_scope::calendars : link_scope::league;
}

std::optional<front::problem> check_shared_team(const Grant& holder, const team_place& place,
                                                const link_services& services) {
  if (auto why = check_key(field_names::team_key, place.team))
    return front::wrong(INVALID_ARGUMENT, *why, "team");
  if (!may_share_team(holder, place))
    return front::wrong(FORBIDDEN,
                        phrase("route.link-other-team",
                               "Only a team's officials and the league's administrators can "
                               "create a link to its fixtures."));
  if (services.revision < team_link_revision)
    return front::problem_of(needs_finished_upgrade("the field team of link.create"));
  const auto team = services.client.ask("links/team", team_request(place.pyramid, place.team));
  return team.ok() ? std::nullopt : std::optional{front::problem_of({team.code, team.text})};
}

/// Gives the new link the first free number.
tl::expected<AccountDetails, front::problem> place_link(AccountCreate wanted,
                                                        const std::string& prefix,
                                                        const Grant& holder,
                                                        const link_services& services) {
  const auto known = read_links(prefix, holder, services);
  if (!known)
    return tl::unexpected{known.error()};
  const auto is_free = [](const auto& x) { return !x || x->suspended(); };
  const auto used = std::ranges::count_if(*known, [&](const auto& x) {
    return !is_free(x) && x->teams().empty() == wanted.teams().empty();
  });
  const auto limit = wanted.teams().empty() ? max_links : max_team_links;
  const auto free = std::ranges::find_if(*known, is_free);
  if (free == known->end() || std::cmp_greater_equal(used, limit))
    return tl::unexpected{front::wrong(
      CONFLICT, phrase("route.too-many-links",
                       "An account can have at most {limit} links. Revoke one of them first.",
                       {{"limit", limit}}))};
  wanted.set_account(prefix + std::to_string(free - known->begin() + 1));
  return make_link(wanted, !*free, services.client);
}

front::http_response add_link(const front::http_request& request, const Grant& holder,
                              const link_services& services) {
  // A link shows the names that the league publishes.
  if (sees_no_players(holder))
    return front::response_of(front::problem_of(withheld_from_treasurer()));
  auto body = front::read_credentials(link_fields, request);
  if (!body)
    return front::response_of(body.error());
  AccountCreate wanted;
  wanted.set_name(body->at("name").get<std::string>());
  wanted.set_role(VIEWER);
  wanted.set_contact("A link of " + holder.account());
  if (auto why = check_name(link_name, wanted.name()))
    return front::response_of(front::wrong(INVALID_ARGUMENT, *why, "name"));
  const auto scope = scope_of_link(*body);
  if (!scope)
    return front::response_of(scope.error());
  const auto league = body->value("league", std::string{});
  auto pyramid = pyramid_for(league, holder);
  if (!pyramid)
    return front::response_of(pyramid.error());
  if (*scope == link_scope::team) {
    const team_place place{league.empty() ? *pyramid : std::string{pyramid_of(league)},
                           body->at("team").get<std::string>()};
    if (auto why = check_shared_team(holder, place, services))
      return front::response_of(*why);
    wanted.add_teams(team_id(*pyramid, place.pyramid, place.team));
  }
  auto made = place_link(std::move(wanted), link_prefix(*pyramid, holder), holder, services);
  if (!made)
    return front::response_of(made.error());
  auto out = describe_link(*made);
  out.set_key(link_key(services.key, *scope, holder.account(), *made));
  constexpr unsigned created_status = 201;
  return done_with(out, created_status);
}

/// Of one's own, or as an administrator of the pyramid.
front::http_response revoke_link(const std::string& link, const Grant& holder,
                                 actors::client& client) {
  const auto pyramid = std::string{tenant_of_account(link)};
  const auto prefix = link_prefix(pyramid, holder);
  const auto own = tenant_of_account(holder.account());
  const bool is_own = (own.empty() || own == pyramid) && link.starts_with(prefix)
                      && link.find_first_not_of("0123456789", prefix.size()) == std::string::npos;
  const bool is_link = link.find(link_account_part) != std::string::npos;
  if (!is_link || (!is_own && !sees_all(holder, pyramid)))
    return front::response_of(front::wrong(
      NOT_FOUND, phrase("route.link-not-found", "The account {account} has no link {link}.",
                        {{"account", excerpt(holder.account())}, {"link", excerpt(link)}})));
  AccountUpdate update;
  update.set_account(link);
  update.set_suspended(true);
  auto revoked = send(client, update);
  return revoked ? done_with(describe_link(*revoked)) : front::response_of(revoked.error());
}

} // namespace

tl::expected<Links, front::problem> list_links(const std::string& league, const Grant& holder,
                                               const link_services& services) {
  const auto known = pyramid_for(league, holder).and_then([&](const std::string& pyramid) {
    return read_links(link_prefix(pyramid, holder), holder, services);
  });
  if (!known)
    return tl::unexpected{known.error()};
  Links out;
  for (const auto& x : *known) {
    if (!x || x->suspended())
      continue;
    auto& link = *out.add_links() = describe_link(*x);
    // Officials send the same link to each new parent.
    if (link.has_team())
      link.set_key(link_key(services.key, link_scope::team, holder.account(), *x));
  }
  return out;
}

front::http_response answer_links(const front::http_request& request, const std::string& link,
                                  const Grant& holder, const link_services& services) {
  return request.method == "POST" ? add_link(request, holder, services)
                                  : revoke_link(link, holder, services.client);
}

} // namespace touchline::server
