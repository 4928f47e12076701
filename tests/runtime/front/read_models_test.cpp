// What the gateway's lists read from the store, and how they recover.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/access/remote_store.hpp"
#include "nodes/access/tenant_deletion.hpp"
#include "nodes/cluster/admin/query_answer.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/records/tenant_addresses.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/front/forwarding_access.hpp"
#include "tests/support/front/served_node.hpp"

#include <atomic>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

/// A real node, whose store is read through a channel that counts and can fail.
class observed_access final : public forwarding_access, nodes::read_channel {
public:
  using forwarding_access::forwarding_access;

  /// Queries, and the entries of the lists that they return.
  std::atomic<std::size_t> reads = 0;
  /// Queries that name the league "broken" fail.
  std::atomic<bool> is_broken = false;
  /// The log has lost every entry that is asked for.
  std::atomic<bool> loses_entries = false;

  tl::expected<nodes::StoreReply, refusal> ask(uint32_t partition,
                                               const nodes::StoreQuery& query) override {
    if (is_broken && query.last_position().address().find("/broken") != std::string::npos)
      return tl::unexpected{refusal{UNAVAILABLE, "The store is out of reach."}};
    auto reply
      = nodes::answer_query(forwarding_access::store(), query, partition, routes().partitions());
    reads += 1 + static_cast<std::size_t>(reply.list().entries_size());
    return reply;
  }

  tl::expected<cluster::TailBatch, refusal> tail(const cluster::TailQuery& query) override {
    auto batch = forwarding_access::tail(query);
    if (batch && loses_entries && !batch->record().empty()) {
      settle(settle_ms);
      batch->clear_record();
      batch->set_lost_entries(1);
    }
    return batch;
  }

  const storage::store& store() const noexcept override { return store_; }

  static constexpr int64_t settle_ms = 60'000;

private:
  nodes::remote_store store_{*this, routes().partitions()};
};

front::front_configuration open_gateway() {
  constexpr uint32_t unlimited = 100'000;
  front::front_configuration config;
  config.public_reads = true;
  config.rate.per_second = config.rate.burst = unlimited;
  config.server.listen.port = 0;
  return config;
}

/// Two gateways of one node. Writes go to the first, and reads to the observed one.
struct two_gateways {
  void settle() { BOOST_TEST_REQUIRE(access.settle(observed_access::settle_ms)); }

  void start_observed() {
    settle();
    observed
      = std::move(front::front::start(access, node.league().key().value(), open_gateway()).value());
  }

  void post(const std::string& target, const json& body) {
    const auto reply = node.ask("POST", target, {bearer(token)}, body.dump());
    BOOST_TEST_REQUIRE(reply.status / 100 == 2, reply.body);
  }

  void add_season(const std::string& key) {
    post("/v1/leagues/" + key + "/seasons/2022-23/fixtures",
         {{"league_name", "District " + key},
          {"teams", {{{"team", "ash"}, {"name", "Ash"}}, {{"team", "bay"}, {"name", "Bay"}}}},
          {"start", "2022-08-01"},
          {"end", "2023-05-31"}});
  }

  void add_league(const std::string& key) {
    add_season(key);
    post("/v1/accounts", {{"account", key + "/sam"}, {"name", "Sam"}, {"role", "VIEWER"}});
  }

  http_reply get(const std::string& target) const {
    return http_client{observed->port()}.ask("GET", target, {bearer(token)}, {});
  }

  bool shows(const std::string& target, const std::string& text) const {
    const auto reply = get(target);
    BOOST_TEST(reply.status == 200, target << ": " << reply.body);
    return reply.body.find(text) != std::string::npos;
  }

  /// Views that no request has needed are updated in the background, which reads the store too.
  void wait_for_all_views() const {
    BOOST_TEST_REQUIRE(eventually([this] {
      const auto all = json::parse(get("/v1/cluster/views").body).at("views");
      return std::all_of(all.begin(), all.end(), [](const json& x) {
        return x.at("pending") == 0 && (x.at("stage") == "ready" || x.at("stage") == "unused");
      });
    }));
  }

  /// The reads for a new league and for the first look at each list afterwards.
  std::size_t reads_after_adding(const std::string& key) {
    settle();
    BOOST_TEST(shows("/v1/search", "District"));
    BOOST_TEST(shows("/v1/accounts?global=true", "op"));
    wait_for_all_views();
    const std::size_t before = access.reads;
    add_league(key);
    settle();
    for (const auto* list : {"/v1/leagues", "/v1/search?q=ash", "/v1/accounts", "/sitemap.xml"})
      BOOST_TEST(shows(list, key));
    BOOST_TEST(shows("/v1/leagues?pyramid=" + key, key));
    BOOST_TEST(shows("/v1/first-account", "false"));
    BOOST_TEST(shows("/v1/pyramids/" + key + "/home", "Ash"));
    wait_for_all_views();
    return access.reads - before;
  }

  served_node node{open_gateway()};
  std::string token = node.make_account("op", OPERATOR);
  observed_access access{node.league()};
  std::unique_ptr<front::front> observed;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(reading_does_not_grow_with_the_number_of_leagues, two_gateways) {
  constexpr int many = 80;
  add_league("zz");
  start_observed();
  const auto with_one = reads_after_adding("aa-first");
  for (int i = 0; i < many; ++i)
    add_league("d" + std::to_string(i));
  const auto with_many = reads_after_adding("aa-second");
  BOOST_TEST(with_one > 0u);
  // A refresh in the background can repeat a read, but one read for each league cannot hide.
  BOOST_TEST(with_many < with_one + many / 2);
  const std::size_t before = access.reads;
  for (const auto* list : {"/v1/leagues", "/v1/search?q=bay", "/v1/accounts", "/sitemap.xml"})
    BOOST_TEST(shows(list, "aa-first"));
  BOOST_TEST(access.reads == before);
}

BOOST_FIXTURE_TEST_CASE(a_league_is_served_before_the_others_have_been_read, two_gateways) {
  for (const auto* key : {"ash", "bay", "broken", "cove"})
    add_league(key);
  access.is_broken = true;
  start_observed();
  BOOST_TEST(shows("/v1/leagues?pyramid=cove", "District cove"));
  BOOST_TEST(shows("/v1/accounts?pyramid=cove", "cove/sam"));
  BOOST_TEST(shows("/v1/leagues?limit=1", "District ash"));
  // No list leaves out what it could not read.
  for (const auto* list : {"/v1/leagues", "/v1/search", "/v1/accounts"})
    BOOST_TEST(get(list).status == 503, list);
  access.is_broken = false;
  for (const auto* list : {"/v1/leagues", "/v1/search", "/v1/accounts"})
    BOOST_TEST(shows(list, "broken"));
}

BOOST_FIXTURE_TEST_CASE(the_lists_are_complete_after_a_gap_in_the_log, two_gateways) {
  add_league("ash");
  start_observed();
  BOOST_TEST(shows("/v1/leagues", "District ash"));
  access.loses_entries = true;
  add_league("bay");
  for (const auto* list : {"/v1/leagues", "/v1/search", "/v1/accounts"})
    for (const auto* key : {"ash", "bay"})
      BOOST_TEST(shows(list, key), list << " lacks " << key);
}

BOOST_FIXTURE_TEST_CASE(a_league_that_has_lost_its_rules_is_private, two_gateways) {
  add_league("ash");
  add_league("bay");
  settle();
  BOOST_TEST_REQUIRE(
    nodes::delete_entities(node.league(), {"team-manager/ash"}, [] { return false; }).has_value());
  start_observed();
  for (const auto* list : {"/v1/leagues", "/v1/search", "/sitemap.xml"}) {
    const auto body = http_client{observed->port()}.ask("GET", list, {}, {}).body;
    BOOST_TEST(body.find("bay") != std::string::npos, body);
    BOOST_TEST(body.find("ash") == std::string::npos, body);
  }
  BOOST_TEST(shows("/v1/leagues", "District ash"));
}

BOOST_FIXTURE_TEST_CASE(a_removed_league_leaves_the_cache_and_can_return, two_gateways) {
  add_league("ash");
  add_league("bay");
  start_observed();
  BOOST_TEST(shows("/v1/leagues", "District ash"));
  BOOST_TEST(shows("/metrics", "front_listed_leagues 2"));
  const auto entities = nodes::addresses_of_tenant(node.league().store(), "ash").value();
  BOOST_TEST_REQUIRE(nodes::delete_entities(node.league(), {entities.begin(), entities.end()}, [] {
                       return false;
                     }).has_value());
  BOOST_TEST(eventually([this] {
    return !shows("/v1/leagues", "District ash") && shows("/metrics", "front_listed_leagues 1");
  }));
  add_season("ash.2");
  BOOST_TEST(shows("/v1/leagues", "District ash.2"));
}
