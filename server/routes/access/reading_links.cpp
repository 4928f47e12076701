#include "server/routes/access/reading_links.hpp"

#include "actors/league/league_accounts/league_accounts.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "nodes/security/base64.hpp"
#include "nodes/security/password.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <future>
#include <optional>
#include <utility>
#include <vector>

namespace touchline::front {

namespace {

using nlohmann::json;

constexpr size_t link_signature_bytes = 16;
constexpr size_t drawn_bytes = 16;

constexpr field_name link_name{"route.link-name", "The link's name"};

constexpr std::array link_fields{
  credential_field{"name", "string", true, "A label that says what the link is for"},
  credential_field{"league", "string", false, "The key of the league to read"},
  credential_field{"reads", "string", false, "calendars (the default) or league"}};

/// The scope is part of what is signed. Keys of earlier releases have that of calendars.
std::string_view purpose_of(link_scope scope) {
  return scope == link_scope::calendars ? "touchline link 1" : "touchline league link 1";
}

/// The text of the key for an account that reads: what is signed is the number of its invitation,
/// so that a new one makes the key void, and who made it, without whose rights it has none.
std::string link_key(const nodes::identity_key& key, link_scope scope, const std::string& maker,
                     const AccountDetails& link) {
  const auto content = maker + ':' + link.account() + ':' + std::to_string(link.invitation());
  return nodes::to_base64(content) + '.'
         + nodes::to_base64(key.sign(purpose_of(scope), content).substr(0, link_signature_bytes));
}

/// The content of a key that is signed for the scope, or for a wider one.
std::optional<std::string> signed_content(const nodes::identity_key& key, std::string_view text,
                                          link_scope needed) {
  const auto point = text.find('.');
  auto content = nodes::from_base64(text.substr(0, point));
  const auto signature
    = point == std::string_view::npos ? std::nullopt : nodes::from_base64(text.substr(point + 1));
  if (content && signature)
    for (const auto scope : {needed, link_scope::league})
      if (key.verify(purpose_of(scope), *content, *signature, link_signature_bytes))
        return content;
  return std::nullopt;
}

/// Blocks.
bool is_handed_on(publications& records, const Grant& holder, const std::string& link) {
  auto result = std::make_shared<std::promise<bool>>();
  auto found = result->get_future();
  records.find_handed_on(holder.account(), link, [result](std::optional<bool> handed_on) {
    result->set_value(handed_on.value_or(false));
  });
  return found.get();
}

/// The accounts that a holder's links of a pyramid may have: "en/jane-link-1".
std::string link_account(const std::string& pyramid, const Grant& holder, size_t number) {
  const auto& own = holder.account();
  return pyramid + '/' + own.substr(own.find('/') + 1) + std::string{actors::link_account_part}
         + std::to_string(number);
}

/// What is there of them, in their order; who asks waits.
std::vector<std::optional<AccountDetails>> read_links(const std::string& pyramid,
                                                      const Grant& holder, actors::client& client,
                                                      publications& records) {
  std::vector<std::optional<AccountDetails>> out(max_links);
  for (size_t i = 0; i < max_links; ++i) {
    AccountGet get;
    get.set_account(link_account(pyramid, holder, i + 1));
    client.post("links/" + get.account(), get, [&out, i](const answer& x) {
      if (AccountDetails details; x.ok() && details.ParseFromString(x.body))
        out[i] = std::move(details);
    });
  }
  client.finish();
  // The links of a previous holder count as revoked, which frees their places.
  for (auto& link : out)
    if (link && !link->suspended() && is_handed_on(records, holder, link->account()))
      link->set_suspended(true);
  return out;
}

json link_json(const AccountDetails& x) {
  return {{"link", x.account()},
          {"name", x.name()},
          {"league", std::string{tenant_of_account(x.account())}}};
}

http_response done_with(const json& body, unsigned status = 200) {
  http_response out;
  out.status = status;
  out.body = body.dump();
  out.set("Content-Type", "application/json");
  out.set("Cache-Control", "no-store");
  return out;
}

/// The pyramid of a league that somebody names, or his own.
tl::expected<std::string, problem> pyramid_for(const std::string& league, const Grant& holder) {
  auto own = std::string{tenant_of_account(holder.account())};
  auto asked = league.empty() ? own : std::string{pyramid_of(league)};
  if (asked.empty())
    return tl::unexpected{wrong(
      INVALID_ARGUMENT,
      phrase("route.link-needs-league", "Choose the league that the link is for."), "league")};
  if (auto why = check_key(field_names::league_key, asked))
    return tl::unexpected{wrong(INVALID_ARGUMENT, *why, "league")};
  if (!own.empty() && !belongs_to(holder, asked))
    return tl::unexpected{
      wrong(FORBIDDEN, phrase("route.link-other-league",
                              "The account {account} can only have links to its own league.",
                              {{"account", excerpt(holder.account())}}))};
  // A link of the holder's own league also reads the leagues that are joined with it.
  return own.empty() ? asked : own;
}

tl::expected<AccountDetails, problem> send(actors::client& client, const auto& message) {
  auto reply = client.ask(nodes::random_hex(drawn_bytes), message);
  AccountDetails details;
  if (reply.ok() && details.ParseFromString(reply.body))
    return details;
  return tl::unexpected{problem_of({reply.ok() ? DAMAGED : reply.code, reply.text})};
}

/// An account that was revoked before is taken again: a new invitation makes its old keys void.
tl::expected<AccountDetails, problem> make_link(const std::string& account, const std::string& name,
                                                bool is_new, const Grant& holder,
                                                actors::client& client) {
  if (is_new) {
    AccountCreate create;
    create.set_account(account);
    create.set_name(name);
    create.set_role(VIEWER);
    create.set_contact("A link of " + holder.account());
    return send(client, create);
  }
  AccountInvite invite;
  invite.set_account(account);
  if (auto invited = send(client, invite); !invited)
    return invited;
  AccountUpdate update;
  update.set_account(account);
  update.set_name(name);
  update.set_suspended(false);
  return send(client, update);
}

http_response add_link(const http_request& request, const Grant& holder,
                       const nodes::identity_key& key, actors::client& client,
                       publications& records) {
  auto body = read_credentials(link_fields, request);
  if (!body)
    return response_of(body.error());
  auto name = body->at("name").get<std::string>();
  if (auto why = check_name(link_name, name))
    return response_of(wrong(INVALID_ARGUMENT, *why, "name"));
  const auto reads = body->value("reads", std::string{"calendars"});
  if (reads != "calendars" && reads != "league")
    return response_of(
      wrong(INVALID_ARGUMENT, R"(reads must be "calendars" or "league".)", "reads"));
  const auto scope = reads == "calendars" ? link_scope::calendars : link_scope::league;
  auto pyramid = pyramid_for(body->value("league", std::string{}), holder);
  if (!pyramid)
    return response_of(pyramid.error());
  const auto known = read_links(*pyramid, holder, client, records);
  const auto free = std::ranges::find_if(known, [](const auto& x) { return !x || x->suspended(); });
  if (free == known.end())
    return response_of(
      wrong(CONFLICT, phrase("route.too-many-links",
                             "An account can have at most {limit} links. Revoke one of them first.",
                             {{"limit", max_links}})));
  const auto place = static_cast<size_t>(free - known.begin()) + 1;
  auto made = make_link(link_account(*pyramid, holder, place), name, !*free, holder, client);
  if (!made)
    return response_of(made.error());
  auto out = link_json(*made);
  out["key"] = link_key(key, scope, holder.account(), *made);
  constexpr unsigned created_status = 201;
  return done_with(out, created_status);
}

http_response list_links(const http_request& request, const Grant& holder, actors::client& client,
                         publications& records) {
  auto parameters = query_parameters(request.query);
  std::string league;
  for (auto& [name, value] :
       parameters.value_or(std::vector<std::pair<std::string, std::string>>{}))
    if (name == "league")
      league = value;
    else
      return response_of(wrong(
        INVALID_ARGUMENT, "Unknown parameter " + excerpt(name) + ". The only parameter is league.",
        excerpt(name)));
  auto pyramid = pyramid_for(league, holder);
  if (!pyramid)
    return response_of(pyramid.error());
  auto links = json::array();
  for (auto& x : read_links(*pyramid, holder, client, records))
    if (x && !x->suspended())
      links.push_back(link_json(*x));
  return done_with({{"links", std::move(links)}});
}

/// Of one's own, or as an administrator of the pyramid.
http_response revoke_link(const std::string& link, const Grant& holder, actors::client& client) {
  const auto pyramid = std::string{tenant_of_account(link)};
  bool is_own = false;
  for (size_t i = 1; i <= max_links; ++i)
    is_own |= link == link_account(pyramid, holder, i);
  const bool is_link = link.find(actors::link_account_part) != std::string::npos;
  if (!is_link || (!is_own && !sees_all(holder, pyramid)))
    return response_of(
      wrong(NOT_FOUND, phrase("route.link-not-found", "The account {account} has no link {link}.",
                              {{"account", excerpt(holder.account())}, {"link", excerpt(link)}})));
  AccountUpdate update;
  update.set_account(link);
  update.set_suspended(true);
  auto revoked = send(client, update);
  return revoked ? done_with(link_json(*revoked)) : response_of(revoked.error());
}

problem revoked_link() {
  return wrong(UNAUTHENTICATED,
               phrase("route.link-revoked", "This link has been revoked. Ask for a new one."),
               "key");
}

/// Goes on with an account that has its rights, or tells `done` why not.
void with_account(guarded_client& client, const std::string& account, const grant_callback& done,
                  std::function<void(const AccountDetails&)> then) {
  auto get = std::make_shared<AccountGet>();
  get->set_account(account);
  client.ask(
    "link-check", *catalogue_data::find(number_of<AccountGet>), get,
    [done, then = std::move(then)](const answer& x, int64_t retry_after_ms) {
      AccountDetails details;
      if (x.ok() && details.ParseFromString(x.body) && !details.suspended())
        return then(details);
      auto why = x.ok() || x.code == NOT_FOUND ? revoked_link() : problem_of({x.code, x.text});
      why.retry_after_ms = retry_after_ms;
      done(tl::unexpected{std::move(why)});
    });
}

} // namespace

bool has_scope(const nodes::identity_key& key, std::string_view text, link_scope needed) {
  return signed_content(key, text, needed).has_value();
}

void check_link(guarded_client& client, publications& records, const nodes::identity_key& key,
                std::string_view text, grant_callback done) {
  auto refuse = [&done] {
    done(
      tl::unexpected{wrong(UNAUTHENTICATED,
                           phrase("route.link-invalid",
                                  "This link is incomplete or no longer valid. Ask for a new one."),
                           "key")});
  };
  const auto content = signed_content(key, text, link_scope::calendars);
  if (!content)
    return refuse();
  const auto first = content->find(':');
  const auto last = content->rfind(':');
  auto account = content->substr(first + 1, last - first - 1);
  uint64_t number = 0;
  std::from_chars(content->data() + last + 1, content->data() + content->size(), number);
  const auto maker = content->substr(0, first);
  auto grant_link = [&records, maker, done, number](const AccountDetails& link) {
    if (link.invitation() != number || link.role() != VIEWER)
      return done(tl::unexpected{revoked_link()});
    Grant grant;
    grant.set_account(link.account());
    grant.set_role(VIEWER);
    grant.set_token(link_token);
    records.find_handed_on(maker, link.account(), [done, grant](std::optional<bool> handed_on) {
      if (!handed_on)
        return done(tl::unexpected{wrong(UNAVAILABLE, records_unavailable())});
      if (*handed_on)
        return done(tl::unexpected{revoked_link()});
      done(grant);
    });
  };
  with_account(client, maker, done, [&client, account, done, grant_link](const AccountDetails&) {
    with_account(client, account, done, grant_link);
  });
}

http_response answer_links(const http_request& request, const std::string& link,
                           const Grant& holder, const nodes::identity_key& key,
                           actors::client& client, publications& records) {
  if (request.method == "POST")
    return add_link(request, holder, key, client, records);
  return request.method == "DELETE" ? revoke_link(link, holder, client)
                                    : list_links(request, holder, client, records);
}

} // namespace touchline::front
