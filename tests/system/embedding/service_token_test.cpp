// Service tokens, from the command line to the gateways and connections of real nodes.
#include <boost/test/unit_test.hpp>

#include "actors/runtime/identity/service_tokens.hpp"
#include "messages/runtime/permissions.hpp"
#include "nodes/access/connect_access.hpp"
#include "server/league_application.hpp"
#include "tests/support/front/served_cluster.hpp"
#include "tests/system/embedding/requests.hpp"
#include "touchline/client.hpp"

using namespace touchline;
using namespace touchline::testing;

namespace {

finished on_server(const real_cluster& servers, std::vector<std::string> words) {
  words.insert(words.end(), {"--config", servers.config_file()});
  return run(servers.folder(), words);
}

std::string create_token(const real_cluster& servers) {
  return printed_by(
    on_server(servers, {"token", "create", "shop", "--allow", "team.create,team.get"}));
}

ServiceTokenCreate token_request(const std::string& token, int64_t lifetime_ms = 0) {
  ServiceTokenCreate x;
  x.set_service("shop");
  x.set_hash(nodes::service_token_hash(token));
  x.add_messages("team.list");
  x.set_lifetime_ms(lifetime_ms);
  return x;
}

/// Bypasses the public client, which refuses some of these requests before sending them.
void check_that_the_node_refuses_the_rest(const real_cluster& servers, const std::string& token) {
  const auto access = value_of(nodes::connect_access(servers.connection(), {}));
  value_of(access->use_token(token));
  actors::client raw{access->system(), access->routes(), actors::system_clock()};
  raw.speak_for({"chief", OPERATOR, "program"});
  BOOST_TEST(raw.ask("allowed", team_in("en.1", "Cedar")).code == OK);
  BOOST_TEST(raw.ask("other", teams_in("en.1")).code == FORBIDDEN);
  BOOST_TEST(raw.ask("wider", token_request("wider")).code == FORBIDDEN);
  AccountChallenge challenge;
  challenge.set_account("chief");
  BOOST_TEST(raw.ask("challenge", challenge).code == FORBIDDEN);
  BOOST_TEST(!access->store().read_record("team-manager/en", 1).has_value());
  cluster::TailQuery events;
  events.set_open_only(true);
  events.set_pattern("*");
  BOOST_TEST(outcome_of(access->tail(events)) == FORBIDDEN);
  cluster::Request query;
  query.mutable_admin()->set_supervisors(true);
  BOOST_TEST(outcome_of(access->ask(query)) == FORBIDDEN);
}

/// The entity alone, at chosen times.
struct token_entity {
  actors::ServiceTokensState state;

  template <class Message>
  ErrorCode send(const Message& message, int64_t time_ms = 0) {
    header head;
    head.time_ms = time_ms;
    const auto result = actors::service_tokens::decide(state, message, head);
    if (result)
      for (const auto& event : result->events)
        actors::service_tokens::apply(state, event);
    return outcome_of(result);
  }

  ErrorCode check(const std::string& token, int64_t time_ms) {
    ServiceTokenCheck x;
    x.set_hash(nodes::service_token_hash(token));
    return send(x, time_ms);
  }
};

} // namespace

BOOST_AUTO_TEST_CASE(a_token_sends_its_messages_and_nothing_else_until_it_is_revoked) {
  served_cluster served{"0s"};
  served.start_all();
  const auto& servers = served.cluster;
  make_account(servers, "chief", OPERATOR);
  const auto token = create_token(servers);
  const auto successor = create_token(servers);
  const auto get = [&](const std::string& path, const std::string& shown) {
    return ask(served.port(2), "GET", path, {{"Authorization", "Bearer " + shown}}).status;
  };
  const auto created = ask(served.port(1), "POST", "/v1/leagues/en.1/teams",
                           {{"Authorization", "Bearer " + token}}, R"({"name": "Ash"})");
  BOOST_TEST(created.status == 201, created.body);
  const std::string team = "/v1/leagues/en.1/teams/ash";
  BOOST_TEST(eventually([&] { return get(team, token) == 200; }));
  for (const auto* path : {"/v1/leagues/en.1/teams", "/v1/accounts/chief", "/v1/accounts",
                           "/v1/leagues", "/v1/events", "/v1/cluster/nodes", "/v1/flows/x"})
    BOOST_TEST(get(path, token) == 403, path << ": " << get(path, token));
  BOOST_TEST(get(team, token + '0') == 401);
  BOOST_TEST(get(team, nodes::draw_service_token()) == 401);

  auto shop = value_of(client::connect(league_application(), {servers.config_file(), token}));
  value_of(shop.ask(team_in("en.1", "Birch")));
  BOOST_TEST(outcome_of(shop.ask(teams_in("en.1"))) == FORBIDDEN);
  check_that_the_node_refuses_the_rest(servers, token);
  std::istringstream records{printed_by(on_server(servers, {"history", "team-manager/en"}))};
  std::vector<std::string> senders;
  for (std::string line; std::getline(records, line);)
    if (const auto record = nlohmann::json::parse(line); record.at("message") == "team.create")
      senders.push_back(record.at("by").at("account"));
  BOOST_TEST(senders == std::vector<std::string>(3, "service:shop"));

  const auto listed = nlohmann::json::parse(
    printed_by(on_server(servers, {"token", "list", "--format", "json"})))["tokens"];
  BOOST_TEST_REQUIRE(listed.size() == 2U);
  BOOST_TEST(listed[0]["messages"].dump() == R"(["team.create","team.get"])");
  printed_by(on_server(servers, {"token", "revoke", "shop", "--token-id", listed[0]["id"]}));
  BOOST_TEST(eventually([&] { return get(team, token) == 401; }));
  BOOST_TEST(eventually([&] { return outcome_of(shop.ask(team_in("en.1"))) == UNAUTHENTICATED; }));
  BOOST_TEST(get(team, successor) == 200);
}

BOOST_AUTO_TEST_CASE(a_revoked_token_does_not_become_anonymous_and_a_backup_keeps_it) {
  // Without an operator, an anonymous connection may send everything.
  real_cluster servers{{.nodes = 1, .replicas = 1}};
  servers.start_all();
  const auto& folder = servers.folder();
  const auto token = create_token(servers);
  const client_options options{servers.config_file(), token};
  auto shop = value_of(client::connect(league_application(), options));
  printed_by(on_server(servers, {"backup", folder / "backups"}));
  printed_by(on_server(servers, {"token", "revoke", "shop"}));
  BOOST_TEST(on_server(servers, {"token", "revoke", "shop"}).status == 1);
  BOOST_TEST(outcome_of(client::connect(league_application(), options)) == UNAUTHENTICATED);
  BOOST_TEST(eventually([&] { return outcome_of(shop.ask(team_in("en.1"))) == UNAUTHENTICATED; }));
  BOOST_TEST(servers.stop(1) == 0);
  const auto stored = read_file(servers.data_directory(1) / "data.mdb") + servers.log(1);
  BOOST_TEST(stored.find(nodes::service_token_hash(token)) != std::string::npos);
  BOOST_TEST(stored.find(token) == std::string::npos);

  printed_by(run(folder, {"restore", folder / "backups", "--data-dir", folder / "copy"}));
  write_file(folder / "token", token);
  printed_by(run(folder, {"send", "team.create", "league=de.1", "name=Ash", "--id", "ash",
                          "--data-dir", folder / "copy", "--token-file", folder / "token"}));
}

BOOST_FIXTURE_TEST_CASE(no_token_gets_a_message_of_the_runtime, token_entity) {
  Grant grant;
  grant.set_account("service:shop");
  for (const auto& info : catalogue_data::messages()) {
    if (!info.descriptor->file()->name().starts_with("messages/runtime/") && !info.allowed.empty())
      continue;
    auto request = token_request(info.name);
    request.add_messages(info.name);
    BOOST_TEST(send(request) == INVALID_ARGUMENT, info.name);
    grant.add_messages(info.number);
    BOOST_TEST(check_permission(grant, info, request).has_value(), info.name);
  }
}

BOOST_FIXTURE_TEST_CASE(only_a_token_with_a_lifetime_depends_on_the_clock, token_entity) {
  constexpr int64_t day = 86'400'000;
  BOOST_TEST(send(token_request("lasting"), 100 * day) == OK);
  BOOST_TEST(send(token_request("short", day), 100 * day) == OK);
  for (const auto wrong : {day, 101 * day, 100'000 * day}) {
    BOOST_TEST(check("lasting", wrong) == OK);
    BOOST_TEST(check("short", wrong) == UNAUTHENTICATED);
  }
  BOOST_TEST(check("short", 101 * day - 1) == OK);
}

BOOST_FIXTURE_TEST_CASE(invalid_requests_and_too_many_tokens_are_refused, token_entity) {
  std::vector wrong(6, token_request("x"));
  wrong[0].set_service("en/shop");
  wrong[1].set_hash("short");
  wrong[2].clear_messages();
  wrong[3].add_messages("team.unknown");
  wrong[4].set_lifetime_ms(-1);
  wrong[5].set_lifetime_ms(INT64_MAX);
  for (const auto& request : wrong)
    BOOST_TEST(send(request) == INVALID_ARGUMENT);
  for (int i = 0; i < actors::max_service_tokens; ++i) {
    BOOST_TEST(send(token_request(std::to_string(i))) == OK);
    BOOST_TEST(send(token_request("0")) == CONFLICT);
  }
  BOOST_TEST(send(token_request("x")) == CONFLICT);
}
