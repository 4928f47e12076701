// The HTTP gateway of an application that has no extension and no access policy of its own.
#include <boost/test/unit_test.hpp>

#include "locker_messages.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/cluster/peers/program_view.hpp"
#include "tests/runtime/front/depot.hpp"
#include "tests/support/front/served_node.hpp"

#include <regex>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;
namespace lockers = depot::lockers;

namespace {

struct locker {
  static constexpr std::string_view kind = "locker";
  using state = lockers::AccountDetails;
  using event = lockers::Store;
  using messages = message_list<lockers::Store, lockers::GetLocker>;

  static decided<event> decide(const state&, const lockers::Store& x, const header&) {
    return decision<event>{}.record(x);
  }
  static decided<event> decide(const state& current, const lockers::GetLocker&, const header&) {
    return decision<event>{}.answer_with(current);
  }
  static void apply(state& current, const event& x) { *current.add_parcels() = x; }
};

struct board {
  static constexpr std::string_view kind = "board";
  using state = lockers::Token;
  using event = lockers::Token;
  using messages = message_list<lockers::Post, lockers::Sign, lockers::SignLater, lockers::Echo>;

  static decided<event> decide(const state&, const lockers::Post& x, const header&) {
    event posted;
    posted.set_text(x.text());
    return decision<event>{}.record(posted).answer_with(posted);
  }
  static decided<event> decide(const state&, const lockers::Sign&, const header& head) {
    event signature;
    signature.set_text(head.by.account);
    return decision<event>{}.record(signature).answer_with(signature);
  }
  static decided<event> decide(const state&, const lockers::SignLater&, const header& head) {
    event signature;
    signature.set_text(head.by.account);
    return decision<event>{}.record(signature).defer().start_timer(head.id, head.time_ms);
  }
  static decided<event> decide(const state& current, const timer_fired& timer, const header&) {
    return decision<event>{}.answer_later(timer.name, current);
  }
  static decided<event> decide(const state&, const lockers::Echo& x, const header&) {
    return decision<event>{}.answer_with(x);
  }
  static void apply(state& current, const event& x) { current = x; }
};

} // namespace

front::front_configuration touchline::testing::installed_depot() {
  application app{"depot", locker_messages()};
  add_depot_routes(app);
  add_depot_queries(app);
  const auto mistake = nodes::install(app.version("1.4.2").entity<locker>().entity<board>());
  BOOST_TEST_REQUIRE(!mistake, mistake.value_or(""));
  front::front_configuration config;
  config.public_reads = true;
  config.events.poll_ms = 20;
  return config;
}

namespace {

struct served_depot {
  json get(const std::string& target, const header_list& headers = {}) const {
    const auto reply = node.ask("GET", target, headers);
    BOOST_TEST_REQUIRE(reply.status == 200, target << ": " << reply.body);
    return json::parse(reply.body);
  }

  /// Returns the URL of the flow.
  std::string store(const std::string& account) const {
    const auto reply = node.ask("POST", "/v1/lockers/" + account + "/parcels", root,
                                R"({"weight": 1.5, "pin": "open-sesame", "contents": {"cups": 2},
                                    "due": "2027-01-02T03:04:05Z"})");
    BOOST_TEST_REQUIRE(reply.status == 202, reply.body);
    return reply.header("location");
  }

  void post() const {
    BOOST_TEST_REQUIRE(node.ask("PUT", "/v1/boards/hall", root, R"({"text": "Open"})").status
                       == 200);
  }

  std::unique_ptr<http_client> follow(const std::string& query, const header_list& headers) const {
    auto client = std::make_unique<http_client>(node.port());
    BOOST_TEST_REQUIRE(client->follow("/v1/events" + query, headers).status == 200);
    BOOST_TEST_REQUIRE(client->next_block().has_value());
    return client;
  }

  served_node node{installed_depot()};
  header_list root{bearer(node.make_account("root", OPERATOR))};
  header_list ann{bearer(node.make_account("ann", MEMBER))};
};

std::string next_address(http_client& stream) {
  const auto event = stream.next_event();
  BOOST_TEST_REQUIRE(event.has_value());
  BOOST_TEST(event->data.find("open-sesame") == std::string::npos);
  return json::parse(event->data)["address"];
}

} // namespace

BOOST_FIXTURE_TEST_CASE(the_document_describes_this_application_only, served_depot) {
  auto document = get("/openapi.json");
  BOOST_TEST(document["info"]["title"] == "depot");
  BOOST_TEST(document["info"]["version"] == "1.4.2");
  const auto text = document.dump();
  std::smatch found;
  const std::regex football{"league|team|sponsor|pyramid|season|football", std::regex::icase};
  const bool is_found = std::regex_search(text, found, football);
  BOOST_TEST(!is_found, found.str());
  auto& schemas = document["components"]["schemas"];
  BOOST_TEST(schemas["AccountDetails"]["properties"]["role"]["enum"]
             == json({"ROLE_UNSPECIFIED", "VIEWER", "OPERATOR", "MEMBER"}));
  auto& parcel = schemas["Store"]["properties"];
  BOOST_TEST(parcel["weight"]["description"] == "The weight in kilograms.");
  BOOST_TEST(!parcel["account"].contains("description"));
  BOOST_TEST(!parcel.contains("pin"));
  BOOST_TEST(parcel["contents"]["additionalProperties"]["type"] == "integer");
  BOOST_TEST(parcel["due"]["format"] == "date-time");
  BOOST_TEST(schemas["Token"]["properties"].contains("token_type"));
  BOOST_TEST(schemas["depot.lockers.Token"]["properties"].contains("text"));
  BOOST_TEST(schemas["depot.lockers.AccountDetails"]["properties"].contains("parcels"));
}

BOOST_FIXTURE_TEST_CASE(messages_follow_their_permissions_and_hide_secrets, served_depot) {
  store("ann");
  auto parcel = get("/v1/lockers/ann", ann)["parcels"][0];
  BOOST_TEST(parcel["contents"]["cups"] == 2);
  BOOST_TEST(parcel["due"] == "2027-01-02T03:04:05Z");
  BOOST_TEST(parcel.value("pin", "").empty());
  BOOST_TEST(node.ask("GET", "/v1/lockers/bob", ann).status == 403);
  BOOST_TEST(node.ask("GET", "/v1/lockers/ann").status == 401);
  BOOST_TEST(node.ask("POST", "/v1/lockers/ann/parcels", ann, R"({"account": "bob"})").status
             == 422);
}

BOOST_FIXTURE_TEST_CASE(every_scalar_type_can_be_a_parameter, served_depot) {
  BOOST_TEST(get("/v1/boards/hall/-3?key=k&size=LARGE&ratio=0.5&tag=_-8&ids=1&ids=2&exact=true")
             == json::parse(R"({"board": "hall", "offset": -3, "key": "k", "size": "LARGE",
                                "ratio": 0.5, "tag": "/+8=", "ids": ["1", "2"], "exact": true})"));
  for (const std::string query : {"size=HUGE", "ratio=x", "tag=%21", "ids=-1", "offset=4"}) {
    const auto reply = node.ask("GET", "/v1/boards/hall/3?" + query);
    BOOST_TEST_REQUIRE(reply.status == 422, query);
    BOOST_TEST(json::parse(reply.body)["field"] == query.substr(0, query.find('=')));
  }
}

BOOST_FIXTURE_TEST_CASE(only_operators_list_accounts, served_depot) {
  auto accounts = get("/v1/accounts", root)["accounts"];
  BOOST_TEST_REQUIRE(accounts.size() == 2);
  BOOST_TEST(accounts[0] == get("/v1/accounts/ann", ann));
  BOOST_TEST(!accounts[0].contains("teams"));
  BOOST_TEST(node.ask("GET", "/v1/accounts", ann).status == 403);
  BOOST_TEST(node.ask("GET", "/v1/cluster/flows", ann).status == 403);
  BOOST_TEST(get("/v1/cluster/flows", root).contains("counts"));
}

BOOST_FIXTURE_TEST_CASE(events_go_to_those_who_may_follow, served_depot) {
  const auto member = follow("", ann);
  const auto visitor = follow("", {});
  const auto of_kind = follow("?entity=board", root);
  const auto of_entity = follow("?entity=locker/ann", root);
  const auto all = follow("", root);
  // Each event has arrived before the next one happens, so a stream that leaks it shows it first.
  store("bob");
  BOOST_TEST(next_address(*all) == "locker/bob");
  store("ann");
  BOOST_TEST(next_address(*all) == "locker/ann");
  post();
  BOOST_TEST(next_address(*member) == "locker/ann");
  BOOST_TEST(next_address(*of_entity) == "locker/ann");
  BOOST_TEST(next_address(*visitor) == "board/hall");
  BOOST_TEST(next_address(*of_kind) == "board/hall");
  for (const std::string query : {"entity=identity", "entity=shelf/a", "league=en"})
    BOOST_TEST(node.ask("GET", "/v1/events?" + query, root).status == 422, query);
}

BOOST_FIXTURE_TEST_CASE(a_flow_shows_the_entities_that_one_may_follow, served_depot) {
  BOOST_TEST(get(store("ann"), ann)["steps"][0]["at"] == "locker/ann");
  const auto of_bob = store("bob");
  BOOST_TEST(node.ask("GET", of_bob, ann).status == 404);
  BOOST_TEST(get(of_bob, root)["steps"][0]["at"] == "locker/bob");
}

BOOST_FIXTURE_TEST_CASE(the_page_and_the_probes_are_served_but_nothing_of_the_league,
                        served_depot) {
  for (const auto* path : {"/operator", "/livez", "/readyz", "/metrics", "/v1/first-account"})
    BOOST_TEST(node.ask("GET", path).status == 200, path);
  for (const auto* path : {"/v1/leagues", "/v1/links", "/league/en.1", "/embed/en.1/table"})
    BOOST_TEST(node.ask("GET", path, root).status == 404, path);
}

BOOST_FIXTURE_TEST_CASE(a_hand_written_route_may_not_hide_a_message, served_depot) {
  auto routes = node.served().custom_routes();
  BOOST_TEST(!routes.find_conflict(front::route_table{}));
  routes.add(
    {"GET", "/v1/lockers/{id}", "lockers", front::permission::anyone, {}, front::outside_api});
  BOOST_TEST(routes.find_conflict(front::route_table{}).value().find("locker.get")
             != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(an_account_never_gets_the_answer_to_anothers_command, served_depot) {
  const header_list viewer{bearer(node.make_account("vic", VIEWER))};
  for (const std::string path : {"/v1/boards/hall/signatures", "/v1/boards/yard/late-signatures"}) {
    BOOST_TEST_INFO_SCOPE(path);
    const auto sign = [&](header_list headers, const std::string& key) {
      headers.emplace_back("Idempotency-Key", key);
      const auto reply = node.ask("POST", path, headers, "{}");
      BOOST_TEST_REQUIRE(reply.status == 200, reply.body);
      return json::parse(reply.body).value("text", "")
             + (reply.header("idempotency-replayed") == "true" ? " again" : "");
    };
    BOOST_TEST(sign(root, "first") == "root");
    BOOST_TEST(sign(ann, "first") == "ann");
    BOOST_TEST(sign(ann, "first") == "ann again");
    BOOST_TEST(sign(root, "first") == "root again");
    BOOST_TEST(sign(ann, "second") == "ann");
    BOOST_TEST(sign(ann, "second") == "ann again");
    BOOST_TEST(sign(viewer, "second") == "vic");
    BOOST_TEST(sign(root, "second") == "root");
  }
}

BOOST_AUTO_TEST_CASE(a_connected_program_of_a_follower_gets_events_without_secrets) {
  installed_depot();
  lockers::Store parcel;
  parcel.set_account("a-parcel-for-ann");
  parcel.set_pin("open-sesame");
  Record record;
  record.add_event(parcel.SerializeAsString());
  cluster::TailBatch batch;
  batch.add_record()->set_address("locker/ann");
  batch.mutable_record(0)->set_record(record.SerializeAsString());
  Grant who;
  who.set_account("ann");
  who.set_role(MEMBER);
  cluster::conceal_tail(who, batch);
  BOOST_TEST(batch.SerializeAsString().find(parcel.account()) != std::string::npos);
  BOOST_TEST(batch.SerializeAsString().find(parcel.pin()) == std::string::npos);
}
