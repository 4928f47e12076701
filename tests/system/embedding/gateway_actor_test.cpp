// Gateways as actors: their state and views in the shell, and queries from programs.
#include <boost/test/unit_test.hpp>

#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/privacy/person_queries.hpp"
#include "messages/league/site/edition.hpp"
#include "nodes/access/gateway_views.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/session.hpp"
#include "server/league_application.hpp"
#include "tests/support/free_port.hpp"
#include "tests/support/front/served_cluster.hpp"
#include "tests/system/embedding/requests.hpp"
#include "touchline/node.hpp"

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

/// Only gateways in this process have it. `proof` is a secret field.
constexpr view<AccountActivate> numbered_teams{"numbered-teams"};

/// The keys are LEAGUE -1, LEAGUE 0 and so on, and the same with the numbers as texts.
rows<AccountActivate> number_teams(const std::string& key, const actors::TeamManagerState& state) {
  rows<AccountActivate> out;
  for (int number = -1; const auto& team : state.teams()) {
    AccountActivate row;
    row.set_account(team.team());
    row.set_proof("secret");
    out.push_back({{key, number}, row});
    out.push_back({{key, std::to_string(number++)}, row});
  }
  return out;
}

const application& extended_league() {
  static const application app
    = league_application().view(numbered_teams, "team-manager", number_teams);
  return app;
}

/// Only the first installation counts, and tests are linked before the one of the plain league.
[[gnu::constructor]] void install_extended_league() {
  std::ignore = nodes::install(extended_league());
}

template <class Query>
Query about(const std::string& league) {
  Query x;
  x.set_pyramid(league);
  return x;
}

void check_contains(const std::string& text, const std::string& part) {
  BOOST_TEST(text.find(part) != std::string::npos, text << " lacks " << part);
}

/// A shell in this process.
struct own_shell {
  std::unique_ptr<shell::session> session;

  own_shell(const nodes::connection& where, const std::string& token) {
    nodes::common_options options;
    options.connect = where;
    session = shell::session::open(options, {}).value();
    BOOST_TEST_REQUIRE((token.empty() || session->use_token(token)));
  }

  /// The command's JSON, or its error as `error`.
  json operator()(const std::string& line) const {
    const auto typed = shell::all_commands().parse(shell::split_words(line).value()).value();
    const auto out = typed.what->run(*session, typed.how);
    return out ? out->data : json{{"error", out.error()}};
  }

  /// One field of each element of a list, separated by commas.
  std::string column(const std::string& line, const char* list, const char* field) const {
    const auto data = (*this)(line);
    BOOST_TEST_REQUIRE(data.contains(list), line << ": " << data);
    std::string out;
    for (const auto& x : data[list])
      out += (out.empty() ? "" : ",") + x[field].get<std::string>();
    return out;
  }

  std::string completed(const std::string& line) const {
    std::string out;
    for (const auto& x : shell::complete(line, shell::all_commands(), *session).candidates)
      out += (out.empty() ? "" : ",") + x.text;
    return out;
  }
};

void check_view_ranges(const own_shell& enter) {
  const auto keys = [&](const std::string& words) {
    return enter.column("view numbered-teams " + words, "rows", "key");
  };
  BOOST_TEST(keys("en 1") == R"("en" 1)");
  BOOST_TEST(keys(R"("en" "1")") == R"("en" "1")");
  BOOST_TEST(keys("en --from -1 --to 1") == R"("en" -1,"en" 0)");
  BOOST_TEST(keys("en --from '0'") == R"("en" "0","en" "1")");
  BOOST_TEST(keys("--starts-with d") == R"("de" -1,"de" "-1")");
  BOOST_TEST(keys("e") == "");
  const std::string next = enter("view numbered-teams en --limit 5")["next"];
  BOOST_TEST(keys("en --after " + shell::as_word(next)) == R"("en" "1")");
  BOOST_TEST(enter("view numbered-teams --count")["count"] == 8);
  const auto row = enter("view numbered-teams de -1")["rows"][0];
  BOOST_TEST(row["entity"] == "team-manager/de");
  BOOST_TEST(row["value"].dump() == R"({"account":"ash"})");
  check_contains(enter("view numbered-team")["error"], "Did you mean numbered-teams?");
  check_contains(enter("view numbered-teams --limit 1001")["error"], "between 1 and 1000");
  BOOST_TEST(enter("view numbered-teams --after '?'").contains("error"));
}

/// Nodes 1 and 2 have gateways. Node 3 has none, and runs in this process.
struct two_gateways {
  served_cluster served{"0s"};
  real_cluster& servers = served.cluster;
  std::optional<node> third;
  std::string admin;
  std::string stranger;
  std::string chief;

  two_gateways() {
    auto text = read_file(servers.config_file());
    write_file(servers.config_file(), text.insert(text.find("id = 3,"), R"(roles = ["league"], )"));
    servers.start(1);
    servers.start(2);
    third = value_of(node::start(
      extended_league(), {.config = servers.config_file(), .id = 3, .timeout = test_patience}));
    servers.require_healthy({1, 2, 3});
    served.require_ready(1);
    served.require_ready(2);
    value_of(third->client().ask(team_in("en.1")));
    value_of(third->client().ask(team_in("de.1")));
    admin = make_admin(servers);
    stranger = make_account(servers, "de/dora", LEAGUE_ADMINISTRATOR);
    chief = make_account(servers, "chief", OPERATOR);
  }

  finished command(std::vector<std::string> words) const {
    words.insert(words.end(), {"--config", servers.config_file()});
    return run(servers.folder(), words);
  }

  client connect_as(const std::string& token) const {
    return value_of(
      client::connect(extended_league(),
                      {.config = servers.config_file(), .token = token, .timeout = test_patience}));
  }

  void check_actors() const {
    const own_shell enter{servers.connection(), admin};
    BOOST_TEST(enter.column("actors front/*", "actors", "address") == "front/1,front/2");
    BOOST_TEST(enter("actors front/* --limit 1")["next"] == "front/1");
    BOOST_TEST(enter.column("actors --after front/1 --limit 2", "actors", "address")
               == "front/2,identity/admin");
    BOOST_TEST(enter.completed("inspect fro") == "front/");
    BOOST_TEST(eventually([&] { return enter.completed("inspect front/") == "front/1,front/2"; }));
    BOOST_TEST(enter.completed("view numb") == "numbered-teams");
    http_client listener{served.port(2)};
    BOOST_TEST(listener.follow("/v1/events", {{"Authorization", "Bearer " + admin}}).status == 200);
    const auto state = enter("inspect front/2")["state"];
    BOOST_TEST(state["url"] == "http://127.0.0.1:" + std::to_string(served.port(2)));
    BOOST_TEST(state["connections"]["open"] != "0");
    BOOST_TEST(state["event_streams"]["open"] == "1");
    BOOST_TEST(enter("inspect front/1")["state"]["event_streams"]["open"] == "0");
    check_contains(state["workers"].dump(), "imports");
    check_contains(state["query_pools"].dump(), "queries-default");
    check_contains(enter("inspect front/3")["error"], "Node 3 has no gateway");
    for (const std::string address : {"front/9", "front/01", "front/x", "front/"})
      check_contains(enter("inspect " + address)["error"], "There is no gateway");
    for (const auto* line : {"history front/1", "at front/1 1", "tail front/*", "rebuild front/1"})
      check_contains(command({"shell", "-c", line}).err, "has no records");
    for (const auto* line : {"restart front/1", "passivate front/1", "delete front/1"})
      check_contains(command({"shell", "-c", line}).err, "starts and stops with its node");
  }

  void check_views() const {
    const own_shell enter{servers.connection(), chief};
    BOOST_TEST(eventually([&] {
      return std::ranges::count_if(enter("views")["views"],
                                   [](const json& x) {
                                     return x["name"] == "touchline.global-accounts"
                                            && x["stage"] == "ready" && x["rows"] == 2;
                                   })
             == 2;
    }));
    BOOST_TEST(enter.column("view touchline.accounts de/ de/dora", "rows", "entity")
               == "identity/de/dora");
    check_contains(enter("history audit/cluster").dump(), "view touchline.accounts");
    // These gateways do not know it, like those of an older version.
    BOOST_TEST(enter("view numbered-teams --count")["count"] == 4);
    const own_shell as_admin{servers.connection(), admin};
    check_contains(as_admin("view league en").dump(), "Ash");
    check_contains(as_admin("view touchline.accounts")["error"], "Only operators");
    const own_shell as_stranger{servers.connection(), stranger};
    for (const auto* line : {"views", "view league de", "inspect front/1"})
      check_contains(as_stranger(line)["error"], "Only operators");
  }

  void check_rights() const {
    auto dora = connect_as(stranger);
    check_contains(value_of(dora.ask(about<PeopleListGet>("de"))).DebugString(), "Somebody");
    BOOST_TEST(outcome_of(dora.ask(about<PeopleListGet>("en"))) == FORBIDDEN);
    for (const std::string audience : {"ALL_ACCOUNTS", "OWN_ACCOUNTS"}) {
      printed_by(command({"send", "league.update", "league=en", "disclosure.audience=" + audience,
                          "--id", audience}));
      const auto expected = audience == "ALL_ACCOUNTS" ? OK : FORBIDDEN;
      BOOST_TEST(
        eventually([&] { return outcome_of(dora.ask(about<EditionGet>("en"))) == expected; }));
    }
    auto shop = connect_as(
      printed_by(command({"token", "create", "shop", "--allow", "edition.get,person.duplicates"})));
    value_of(shop.ask(about<EditionGet>("de")));
    BOOST_TEST(outcome_of(shop.ask(about<DuplicatesGet>("de"))) == FORBIDDEN);
    BOOST_TEST(outcome_of(shop.ask(about<PeopleListGet>("de"))) == FORBIDDEN);
    check_contains(printed_by(command({"send", "person.list", "pyramid=de"})), "Somebody");
    check_contains(servers.ask({"send", "person.list", "pyramid=de"}).err,
                   "requires authentication");

    const own_shell enter{servers.connection(), stranger};
    check_contains(enter("send person.list pyramid=de")["answer"].dump(), "Somebody");
    // The node ignores the rights that a request names.
    cluster::Request request;
    auto& asked = *request.mutable_gateway();
    asked.set_is_operator(true);
    asked.mutable_query()->set_message(number_of<PeopleListGet>);
    asked.mutable_query()->set_body(about<PeopleListGet>("en").SerializeAsString());
    auto& access = enter.session->access();
    BOOST_TEST(value_of(access.ask(request)).gateway().code() == uint32_t{FORBIDDEN});
    asked.mutable_view()->set_name("league");
    BOOST_TEST(outcome_of(access.ask(request)) == FORBIDDEN);
  }

  void check_failover() {
    auto connected = connect_as(chief);
    const auto people = about<PeopleListGet>("de");
    for (const uint32_t id : {1U, 2U}) {
      auto interrupted = third->client().ask_async(people);
      servers.kill(id);
      for (const auto& reply :
           {interrupted.get(), third->client().ask(people), connected.ask(people)})
        check_contains(value_of(reply).DebugString(), "Somebody");
      if (id == 1) {
        servers.start(id);
        servers.require_healthy({1, 2, 3});
      }
    }
    check_contains(printed_by(command({"shell", "-c", "views"})), "Node 2 is missing");
    auto hasty
      = value_of(client::connect(extended_league(), {.config = servers.config_file(),
                                                     .timeout = std::chrono::milliseconds{300}}));
    servers.kill(1);
    BOOST_TEST(outcome_of(hasty.ask(people)) == DEADLINE_EXCEEDED);
    auto abandoned = connected.ask_async(people);
    connected = std::move(hasty);
    BOOST_TEST(outcome_of(abandoned.get()) == UNAVAILABLE);
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(the_gateways_of_a_cluster_serve_the_shell_and_programs, two_gateways) {
  check_actors();
  check_views();
  check_rights();
  check_failover();
}

BOOST_AUTO_TEST_CASE(a_single_server_shows_the_same_rows_with_and_without_a_gateway) {
  const work_folder folder;
  const auto file = folder / "single.conf";
  const auto open_shell = [&] {
    return own_shell{*nodes::find_door(*nodes::read_configuration(file)), {}};
  };
  const auto people = about<PeopleListGet>("en");
  write_file(file, "touchline {\n  partitions = 2\n  data-directory = \"data\"\n}\n");
  auto server = value_of(node::start(extended_league(), {file}));
  for (const auto* name : {"Ash", "Birch", "Cedar"})
    value_of(server.client().ask(team_in("en.1", name)));
  value_of(server.client().ask(team_in("de.1")));
  check_view_ranges(open_shell());
  BOOST_TEST(outcome_of(server.client().ask(people)) == UNSUPPORTED);
  server.stop();
  check_contains(run(folder, {"send", "person.list", "pyramid=en", "--config", file}).err,
                 "Start the server with `touchline front`");

  write_file(file, read_file(file) + "front {\n  unready = 0s\n  listen = \"127.0.0.1:"
                     + std::to_string(free_port()) + "\"\n}\n");
  server = value_of(node::start(extended_league(), {file}));
  const auto enter = open_shell();
  check_view_ranges(enter);
  BOOST_TEST(enter("actors front/1")["actors"][0]["handled"] > 0);
  const auto row
    = value_of(nodes::read_views_through(enter.session->access())->find(numbered_teams, "de"));
  BOOST_TEST(row.value().ShortDebugString() == R"(account: "ash")");
  value_of(server.client().ask(people));
  BOOST_TEST(outcome_of(server.client().read(people, read_consistency::linearizable))
             == INVALID_ARGUMENT);
  // A field of a newer version must not be ignored.
  auto newer = people;
  PeopleListGet::GetReflection()->MutableUnknownFields(&newer)->AddVarint(99, 1);
  BOOST_TEST(outcome_of(server.client().ask(newer)) == UNSUPPORTED);
}
