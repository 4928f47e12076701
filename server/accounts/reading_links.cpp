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
#include "server/shared/gateway/league_route.hpp"
#include "server/shared/gateway/link_keys.hpp"
#include "server/shared/gateway/moved_teams.hpp"
#include "text/json_schema.hpp"
#include "touchline/signing.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <future>
#include <optional>
#include <utility>
#include <vector>

namespace touchline::server {

namespace schemas {

using namespace json_schema;

namespace {

json new_link_schema() {
  return object_of(
    {{"name", text("A label that says what the link is for.")},
     {"league", text("The key of the league to read. By default, the account's own league.")},
     {"reads", text("What the link gives access to: calendars (the default), league for "
                    "everything that visitors to a public league can see, or team for one team's "
                    "fixtures at /v1/team-link.")},
     {"team", text("The key of the team, if `reads` is team, which is then the default.")}},
    {"league", "reads", "team"});
}

} // namespace

} // namespace schemas

namespace {

/// Earlier revisions refuse to change the account of a link that has a team.
constexpr uint32_t team_link_revision = 4;

constexpr unsigned link_created_status = 201;

constexpr field_name link_name{"route.link-name", "The link's name"};

constexpr std::array link_fields{
  body_field{"name", true, "A label that says what the link is for"},
  body_field{"league", false, "The key of the league to read"},
  body_field{"reads", false, "calendars (the default), league or team"},
  body_field{"team", false, "The key of the team to read"}};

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
tl::expected<std::vector<std::optional<AccountDetails>>, http_problem> read_links(
  const std::string& prefix, const league_query& query) {
  std::vector<std::optional<AccountDetails>> out;
  std::optional<http_problem> failure;
  const auto client = query.services.base.client_for(query.current.caller());
  while (out.size() < max_links + max_team_links && (out.empty() || out.back())) {
    out.resize(out.size() + max_links);
    for (size_t i = out.size() - max_links; i < out.size(); ++i) {
      AccountGet get;
      get.set_account(prefix + std::to_string(i + 1));
      client->post("links/" + get.account(), get, [&out, &failure, i](const answer& x) {
        if (AccountDetails details; x.ok() && details.ParseFromString(x.body))
          out[i] = std::move(details);
        else if (x.code != NOT_FOUND && x.code != INVALID_ARGUMENT)
          failure = problem_of({x.ok() ? DAMAGED : x.code, x.text});
      });
    }
    client->finish();
  }
  if (failure)
    return tl::unexpected{*failure};
  // The links of a previous holder count as revoked, which frees their places.
  for (auto& link : out)
    if (link && !link->suspended()
        && is_handed_on(query.services.published, query.who, link->account()))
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

route_response done_with(const Link& body, unsigned status = 200) {
  auto out = json_response(direct_json(body));
  out.status = status;
  return out;
}

/// The key of the league that the request names, or else of the caller's own league.
tl::expected<std::string, http_problem> pyramid_for(const std::string& league,
                                                    const Grant& holder) {
  auto own = std::string{tenant_of_account(holder.account())};
  auto asked = league.empty() ? own : std::string{pyramid_of(league)};
  if (asked.empty())
    return tl::unexpected{problem_of(
      INVALID_ARGUMENT,
      phrase("route.link-needs-league", "Choose the league that the link is for."), "league")};
  if (auto why = check_key(field_names::league_key, asked))
    return tl::unexpected{problem_of(INVALID_ARGUMENT, *why, "league")};
  if (!own.empty() && !belongs_to(holder, asked))
    return tl::unexpected{
      problem_of(FORBIDDEN, phrase("route.link-other-league",
                                   "The account {account} can only have links to its own league.",
                                   {{"account", excerpt(holder.account())}}))};
  // A link of the holder's own league also reads the leagues that are joined with it.
  return own.empty() ? asked : own;
}

tl::expected<AccountDetails, http_problem> send(entity_client& client, const auto& message) {
  return client.ask(message).map_error([](const refusal& why) { return problem_of(why); });
}

/// An account that was revoked before is taken again: a new invitation makes its old keys void.
tl::expected<AccountDetails, http_problem> make_link(const AccountCreate& wanted, bool is_new,
                                                     entity_client& client) {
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

tl::expected<link_scope, http_problem> scope_of_link(const body_values& body) {
  const bool has_team = !body.text("team").empty();
  const std::string usual = has_team ? "team" : "calendars";
  const auto reads = body.all.contains("reads") ? body.text("reads") : usual;
  if (reads != "calendars" && reads != "league" && reads != "team")
    return tl::unexpected{
      problem_of(INVALID_ARGUMENT, R"(reads must be "calendars", "league" or "team".)", "reads")};
  if (has_team != (reads == "team"))
    return tl::unexpected{problem_of(
      INVALID_ARGUMENT, R"(Give a team's key in team if reads is "team", and only then.)", "team")};
  if (has_team)
    return link_scope::team;
  return reads == "calendars" ? link_scope::calendars : link_scope::league;
}

std::optional<http_problem> check_shared_team(const team_place& place, const league_query& query) {
  if (auto why = check_key(field_names::team_key, place.team))
    return problem_of(INVALID_ARGUMENT, *why, "team");
  if (!may_share_team(query.who, place))
    return problem_of(FORBIDDEN,
                      phrase("route.link-other-team",
                             "Only a team's officials and the league's administrators can "
                             "create a link to its fixtures."));
  // Only a node's own router knows the revision.
  const auto& base = query.services.base;
  const auto& router = base.around.routes ? *base.around.routes : base.access.routes();
  if (router.revisions().application < team_link_revision)
    return problem_of(needs_finished_upgrade("the field team of link.create"));
  const auto team
    = query.services.client(query.current.caller())->ask(team_request(place.pyramid, place.team));
  return team ? std::nullopt : std::optional{problem_of(team.error())};
}

/// Gives the new link the first free number.
tl::expected<AccountDetails, http_problem> place_link(AccountCreate wanted,
                                                      const std::string& prefix,
                                                      const league_query& query) {
  const auto known = read_links(prefix, query);
  if (!known)
    return tl::unexpected{known.error()};
  const auto is_free = [](const auto& x) { return !x || x->suspended(); };
  const auto used = std::ranges::count_if(*known, [&](const auto& x) {
    return !is_free(x) && x->teams().empty() == wanted.teams().empty();
  });
  const auto limit = wanted.teams().empty() ? max_links : max_team_links;
  const auto free = std::ranges::find_if(*known, is_free);
  if (free == known->end() || std::cmp_greater_equal(used, limit))
    return tl::unexpected{problem_of(
      CONFLICT, phrase("route.too-many-links",
                       "An account can have at most {limit} links. Revoke one of them first.",
                       {{"limit", limit}}))};
  wanted.set_account(prefix + std::to_string(free - known->begin() + 1));
  return make_link(wanted, !*free, *query.services.client(query.current.caller()));
}

route_response add_link(const route_request& request, const league_query& query) {
  const auto& holder = query.who;
  // A link shows the names that the league publishes.
  if (sees_no_players(holder))
    return problem_response(problem_of(withheld_from_treasurer()));
  auto body = read_body(request, link_fields);
  if (!body)
    return problem_response(body.error());
  AccountCreate wanted;
  wanted.set_name(body->text("name"));
  wanted.set_role(VIEWER);
  wanted.set_contact("A link of " + holder.account());
  if (auto why = check_name(link_name, wanted.name()))
    return problem_response(problem_of(INVALID_ARGUMENT, *why, "name"));
  const auto scope = scope_of_link(*body);
  if (!scope)
    return problem_response(scope.error());
  const auto league = body->text("league");
  auto pyramid = pyramid_for(league, holder);
  if (!pyramid)
    return problem_response(pyramid.error());
  if (*scope == link_scope::team) {
    const team_place place{league.empty() ? *pyramid : std::string{pyramid_of(league)},
                           body->text("team")};
    if (auto why = check_shared_team(place, query))
      return problem_response(*why);
    wanted.add_teams(team_id(*pyramid, place.pyramid, place.team));
  }
  auto made = place_link(std::move(wanted), link_prefix(*pyramid, holder), query);
  if (!made)
    return problem_response(made.error());
  auto out = describe_link(*made);
  out.set_key(link_key(*query.current.key(), *scope, holder.account(), *made));
  return done_with(out, link_created_status);
}

/// Of one's own, or as an administrator of the pyramid.
route_response revoke_link(const route_request& request, const league_query& query) {
  const auto link = request.parameter("link");
  const auto& holder = query.who;
  const auto pyramid = std::string{tenant_of_account(link)};
  const auto prefix = link_prefix(pyramid, holder);
  const auto own = tenant_of_account(holder.account());
  const bool is_own = (own.empty() || own == pyramid) && link.starts_with(prefix)
                      && link.find_first_not_of("0123456789", prefix.size()) == std::string::npos;
  const bool is_link = link.find(link_account_part) != std::string::npos;
  if (!is_link || (!is_own && !sees_all(holder, pyramid)))
    return problem_response(problem_of(
      NOT_FOUND, phrase("route.link-not-found", "The account {account} has no link {link}.",
                        {{"account", excerpt(holder.account())}, {"link", excerpt(link)}})));
  AccountUpdate update;
  update.set_account(link);
  update.set_suspended(true);
  auto revoked = send(*query.services.client(query.current.caller()), update);
  return revoked ? done_with(describe_link(*revoked)) : problem_response(revoked.error());
}

} // namespace

tl::expected<Links, http_problem> list_links(const std::string& league, const league_query& query) {
  const auto& holder = query.who;
  const auto known = pyramid_for(league, holder).and_then([&](const std::string& pyramid) {
    return read_links(link_prefix(pyramid, holder), query);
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
      link.set_key(link_key(*query.current.key(), link_scope::team, holder.account(), *x));
  }
  return out;
}

void add_link_routes(application& app) {
  add_league_route(
    app, "POST /v1/links", add_link,
    {.name = "link.create",
     .allow = permission::signed_in,
     .content_type = json_media_type,
     .description = "Create a read-only link for a calendar, a spreadsheet or a team's parents",
     .queue = league_reads_queue,
     .api = {.request = {"NewLink", schemas::new_link_schema().dump()},
             .status = link_created_status,
             .response = {"MadeLink"},
             .messages = {Link::descriptor()}}});
  add_league_route(app, "DELETE /v1/links/{link}", revoke_link,
                   {.name = "link.revoke",
                    .allow = permission::signed_in,
                    .content_type = json_media_type,
                    .description = "Revoke a link, so that its key stops working",
                    .parameters = {{"link", "The link's ID, as returned by link.list"}},
                    .queue = league_reads_queue,
                    .api = {.response = {"Link"}}});
}

} // namespace touchline::server
