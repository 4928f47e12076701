// Visitors are served while operators' questions are stuck, in the gateway and on a node.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/admin/store_reader.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"
#include "nodes/cluster/store_query.pb.h"
#include "storage/streams/memory_store.hpp"
#include "tests/support/front/served_node.hpp"

#include <caf/scoped_actor.hpp>

#include <condition_variable>
#include <list>
#include <mutex>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

/// An empty store in which looking for flows and outboxes blocks until it is released.
class stuck_store final : public storage::memory_store {
public:
  storage::result<std::vector<storage::record_range>> find_flow(std::string_view id,
                                                                size_t limit) const override {
    block();
    return memory_store::find_flow(id, limit);
  }

  storage::result<std::vector<storage::outbox_mark>> outbox(std::string_view after,
                                                            size_t limit) const override {
    block();
    return memory_store::outbox(after, limit);
  }

  void wait_for_threads(int count) {
    std::unique_lock lock{mutex_};
    BOOST_TEST(changed_.wait_for(lock, timeout, [&] { return blocked_ == count; }));
  }

  /// False if a thread had given up waiting.
  bool release() {
    const std::lock_guard lock{mutex_};
    changed_.notify_all();
    return !std::exchange(is_released_, true);
  }

private:
  static constexpr std::chrono::seconds timeout{45};

  void block() const {
    std::unique_lock lock{mutex_};
    ++blocked_;
    changed_.notify_all();
    changed_.wait_for(lock, timeout, [this] { return is_released_; });
    is_released_ = true;
  }

  mutable std::mutex mutex_;
  mutable std::condition_variable changed_;
  mutable int blocked_ = 0;
  mutable bool is_released_ = false;
};

/// A real node whose store can be replaced.
class diverted_access final : public nodes::league_access {
public:
  explicit diverted_access(nodes::league_access& real) : real_{real} {}

  std::atomic<const storage::store*> replacement = nullptr;

  const storage::store& store() const noexcept override {
    const auto* other = replacement.load();
    return other ? *other : real_.store();
  }
  caf::actor_system& system() noexcept override { return real_.system(); }
  const actors::router& routes() const noexcept override { return real_.routes(); }
  std::optional<uint32_t> partition_without_leader() const override { return std::nullopt; }
  tl::expected<std::unique_ptr<nodes::credential_signer>, refusal> signer(
    actors::client& client) override {
    return real_.signer(client);
  }
  tl::expected<cluster::TailBatch, refusal> tail(const cluster::TailQuery& query) override {
    return real_.tail(query);
  }
  void stop_waiting_when(std::function<bool()>) override {}
  std::optional<refusal> failure() const override { return real_.failure(); }
  bool settle(int64_t timeout_ms) override { return real_.settle(timeout_ms); }
  void passivate_all() override { real_.passivate_all(); }
  answer drop_dead_letter(const std::string& id) override { return real_.drop_dead_letter(id); }
  std::string summary() const override { return real_.summary(); }

private:
  nodes::league_access& real_;
};

/// Sends a request on each of `count` new connections, without reading the responses.
std::list<http_client> send_many(uint16_t port, int count, const std::string& target,
                                 const header_list& headers = {}) {
  std::list<http_client> out;
  for (int i = 0; i < count; ++i)
    BOOST_TEST_REQUIRE(out.emplace_back(port).send(request_bytes("GET", target, headers)));
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_gateway_serves_visitors_while_flows_are_stuck) {
  served_node node;
  const auto boss = bearer(node.make_account("boss", OPERATOR));
  stuck_store stuck;
  diverted_access access{node.league()};
  front::front_configuration config;
  config.server.listen.port = 0;
  config.public_reads = true;
  const auto gateway = front::front::start(access, node.league().key().value(), config).value();
  const auto port = gateway->port();
  BOOST_TEST(http_client{port}.ask("GET", "/v1/leagues").status == 200);

  access.replacement = &stuck;
  auto list = send_many(port, 1, "/v1/cluster/flows", {boss});
  auto lookups = send_many(port, 40, "/v1/flows/unknown", {boss});
  stuck.wait_for_threads(2);
  access.replacement = nullptr;

  for (const auto* target : {"/v1/leagues", "/v1/first-account"})
    for (auto& visitor : send_many(port, 100, target))
      BOOST_TEST(visitor.receive().status == 200, target);
  BOOST_TEST(metric_in(http_client{port}.ask("GET", "/metrics").body,
                       R"(touchline_front_queued_jobs{queue="flows"})")
             > 0);
  BOOST_TEST(stuck.release());
  BOOST_TEST(list.front().receive().status == 200);
  for (auto& lookup : lookups) {
    const auto reply = lookup.receive();
    BOOST_TEST(reply.status == 404);
    BOOST_TEST(reply.body.find("keep-ids-days") != std::string::npos);
  }
}

BOOST_AUTO_TEST_CASE(each_kind_of_caller_starts_threads_only_in_its_own_pool) {
  served_node node;
  const auto boss = bearer(node.make_account("boss", OPERATOR));
  const auto started_threads = [&node] {
    const auto metrics = node.ask("GET", "/metrics").body;
    std::string out;
    for (const std::string pool : {"visitors", "operators", "tenants", "accounts"})
      out += std::to_string(
        metric_in(metrics, "touchline_front_pool_threads{pool=\"" + pool + "\"}"));
    return out;
  };
  BOOST_TEST(started_threads() == "0000");
  BOOST_TEST(node.ask("GET", "/v1/first-account").status == 200);
  BOOST_TEST(started_threads() == "1000");
  BOOST_TEST(node.ask("GET", "/v1/cluster/views", {boss}).status == 200);
  BOOST_TEST(started_threads() == "1100");
  BOOST_TEST(node.ask("GET", "/v1/flows/unknown", {boss}).status == 404);
  BOOST_TEST(started_threads() == "1110");
  BOOST_TEST(
    node.ask("POST", "/v1/tokens", {}, R"({"user":"boss","password":"not the password"})").status
    == 401);
  BOOST_TEST(started_threads() == "1111");
}

BOOST_AUTO_TEST_CASE(queues_keep_their_released_names_in_metrics) {
  const served_node node;
  const auto metrics = node.ask("GET", "/metrics").body;
  for (const std::string queue :
       {"visitors", "flows", "operators", "views", "accounts", "metrics", "homes", "replica-homes",
        "imports", "league-moves", "league-reads", "pages", "quota-checks", "queries-default"}) {
    const auto label = "{queue=\"" + queue + "\"}";
    BOOST_TEST(metric_in(metrics, "touchline_front_queued_jobs" + label) == 0, queue);
    BOOST_TEST(metric_in(metrics, "touchline_front_refused_jobs_total" + label) == 0, queue);
  }
}

BOOST_AUTO_TEST_CASE(a_node_serves_reads_while_a_background_read_is_stuck) {
  served_node node;
  auto& system = node.league().system();
  stuck_store stuck;
  const auto connections = std::make_shared<cluster::peer_environment>();
  const auto replicas = std::make_shared<cluster::replica_table>();
  const auto replica = system.spawn([]() -> caf::behavior {
    return {[](cluster::read_point_query) { return refusal{OK, {}}; }};
  });
  replicas->set(0, replica);
  const auto spawn = [&](const caf::actor& background) {
    return system.spawn<cluster::store_reader, caf::detached>(connections, replicas, stuck, 1U,
                                                              actors::system_clock(), background);
  };
  const auto background = spawn({});
  const auto reader = spawn(background);
  const caf::scoped_actor self{system};
  const auto ask = [&](const nodes::StoreQuery& query) {
    return self->request(reader, caf::infinite,
                         cluster::store_question{0, query.SerializeAsString()});
  };
  const auto expect_reply = [](auto request) {
    request.receive([](const cluster::Reply& x) { BOOST_TEST(x.text() == ""); },
                    [](const caf::error&) { BOOST_ERROR("the reader did not answer"); });
  };

  nodes::StoreQuery audit;
  audit.mutable_outbox()->set_limit(1);
  audit.set_is_background(true);
  auto slow = ask(audit);
  stuck.wait_for_threads(1);
  nodes::StoreQuery visit;
  visit.mutable_last_position()->set_address("team/en/ash");
  expect_reply(ask(visit));
  BOOST_TEST(stuck.release());
  expect_reply(std::move(slow));

  for (const auto& actor : {reader, background, replica})
    self->send_exit(actor, caf::exit_reason::user_shutdown);
  self->wait_for(reader, background, replica);
}

BOOST_AUTO_TEST_CASE(flows_are_paged_and_large_answers_are_compressed) {
  served_node node;
  const auto boss = bearer(node.make_account("boss", OPERATOR));
  for (int i = 0; i < 9; ++i)
    node.ask("POST", "/v1/leagues/en.1/teams", {boss},
             json{{"name", "Team " + std::to_string(i)}}.dump());
  BOOST_TEST_REQUIRE(node.league().settle(60'000));
  const std::string flows = "/v1/cluster/flows?state=completed";
  const auto plain = node.ask("GET", flows, {boss});
  const auto all = json::parse(plain.body);
  BOOST_TEST(all["next"].is_null());
  const auto first = json::parse(node.ask("GET", flows + "&limit=2", {boss}).body);
  const auto second = json::parse(
    node.ask("GET", flows + "&limit=2&after=" + first["next"].get<std::string>(), {boss}).body);
  BOOST_TEST(second["flows"][0] == all["flows"][2]);
  BOOST_TEST(node.ask("GET", flows + "&after=nonsense", {boss}).status == 422);

  const auto packed = node.ask("GET", flows, {boss, {"Accept-Encoding", "gzip"}});
  BOOST_TEST(plain.header("content-encoding") == "");
  BOOST_TEST(packed.header("content-encoding") == "gzip");
  BOOST_TEST(packed.body.size() < plain.body.size() / 2);
}

BOOST_AUTO_TEST_CASE(a_body_that_is_too_large_is_told_the_limit) {
  const served_node node;
  const auto reply = node.ask("POST", "/v1/imports", {{"Content-Length", "3000000"}});
  BOOST_TEST(reply.status == 413);
  BOOST_TEST(reply.body.find("at most 2048 KiB") != std::string::npos, reply.body);
}
