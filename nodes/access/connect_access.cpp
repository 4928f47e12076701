#include "nodes/access/connect_access.hpp"

#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/access/future_request.hpp"
#include "nodes/access/remote_store.hpp"
#include "nodes/application/application_name.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/cluster/cluster_node.hpp"
#include "nodes/cluster/peers/client_actor.hpp"
#include "nodes/cluster/peers/network.hpp"
#include "nodes/cluster/peers/wire_version.hpp"
#include "nodes/security/certificate_proof.hpp"
#include "nodes/security/fallback_socket.hpp"
#include "nodes/security/identity_key.hpp"
#include "nodes/security/node_door.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/scoped_actor.hpp>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <future>
#include <iostream>
#include <mutex>
#include <thread>

namespace touchline::nodes {

namespace {

using cluster::Reply;
using cluster::Request;

constexpr int64_t pause_ms = 50;

refusal unreadable() {
  return {DAMAGED, "The cluster's reply is unreadable."};
}

refusal not_wanted() {
  return {UNAVAILABLE, "The request was cancelled before the cluster replied."};
}

/// Asks the actor that knows the nodes; the questions of several threads do not wait for each
/// other. A wait ends early when the program does not want to wait any more.
class question_desk {
public:
  /// `deadline_ms`: how long a question is asked again while partitions have no leader.
  question_desk(caf::actor_system& system, caf::actor client, int64_t deadline_ms)
    : system_{system},
      client_{std::move(client)},
      deadline_ms_{deadline_ms} {}

  void stop_waiting_when(std::function<bool()> stop) { stop_ = std::move(stop); }

  bool stopped() const { return stop_ && stop_(); }

  /// The answer of the leader of a partition; asked again until it comes, or the deadline.
  tl::expected<Reply, refusal> ask_partition(uint32_t partition, Request question) const {
    question.mutable_partition()->set_partition(partition);
    return ask(cluster::ask_leader{partition, std::move(question)});
  }

  /// The answer of any node.
  tl::expected<Reply, refusal> ask_any(Request question) const {
    return ask(cluster::ask_node{0, std::move(question)});
  }

  tl::expected<Reply, refusal> use(const cluster::use_credentials& whose) const {
    return ask(whose);
  }

  /// The answers of the nodes that are connected, which are asked at the same time.
  std::vector<Reply> ask_all(const Request& question) const {
    constexpr std::chrono::seconds patience{10};
    std::vector<std::future<std::optional<Reply>>> asked;
    for (auto node : connected())
      asked.push_back(request<Reply>(cluster::ask_node{node, question}, patience));
    std::vector<Reply> out;
    for (auto& x : asked)
      if (auto reply = wait_for(x))
        out.push_back(std::move(*reply));
    return out;
  }

  std::vector<uint32_t> connected() const {
    constexpr std::chrono::seconds patience{5};
    auto asked = request<cluster::connected_nodes>(cluster::connected_query{}, patience);
    return wait_for(asked).value_or(cluster::connected_nodes{}).nodes;
  }

private:
  /// Nothing when no answer comes in time.
  template <class Answer, class Question>
  std::future<std::optional<Answer>> request(Question question,
                                             std::chrono::milliseconds timeout) const {
    return future_request<Answer>(system_, client_, std::move(question), timeout);
  }

  /// Nothing as well when nobody wants the answer any more.
  template <class Answer>
  std::optional<Answer> wait_for(std::future<std::optional<Answer>>& asked) const {
    constexpr std::chrono::milliseconds step{50};
    while (asked.wait_for(step) != std::future_status::ready)
      if (stopped())
        return std::nullopt;
    return asked.get();
  }

  template <class Question>
  tl::expected<Reply, refusal> ask(const Question& question) const {
    const auto& time = actors::system_clock();
    for (auto deadline = time.steady_ms() + deadline_ms_;;) {
      auto asked = request<Reply>(question, std::chrono::milliseconds{deadline_ms_});
      auto reply = wait_for(asked);
      auto code = reply ? static_cast<ErrorCode>(reply->code()) : UNAVAILABLE;
      if (code == OK)
        return std::move(*reply);
      if (stopped())
        return tl::unexpected{not_wanted()};
      if (code != UNAVAILABLE || time.steady_ms() > deadline)
        return tl::unexpected<refusal>{
          {code, reply ? reply->text() : "The cluster is not responding."}};
      std::this_thread::sleep_for(std::chrono::milliseconds{pause_ms});
    }
  }

  caf::actor_system& system_;
  caf::actor client_;
  int64_t deadline_ms_;
  std::function<bool()> stop_;
};

/// The reads of the store of a cluster.
class leader_channel final : public read_channel {
public:
  leader_channel(const question_desk& desk, bool is_background) : desk_{desk} {
    StoreQuery options;
    options.set_is_background(is_background);
    options_ = options.SerializeAsString();
  }

  tl::expected<StoreReply, refusal> ask(uint32_t partition, const StoreQuery& query) override {
    Request question;
    // Protobuf merges concatenated messages.
    question.mutable_partition()->set_store(query.SerializeAsString() + options_);
    auto reply = desk_.ask_partition(partition, std::move(question));
    if (!reply)
      return tl::unexpected{reply.error()};
    StoreReply out;
    if (!out.ParseFromString(reply->store()))
      return tl::unexpected{unreadable()};
    return out;
  }

private:
  const question_desk& desk_;
  std::string options_;
};

/// Has a node sign.
class node_signer final : public credential_signer {
public:
  explicit node_signer(cluster_access& access) : access_{access} {}

  tl::expected<std::string, refusal> issue(const TokenIssue& what) override {
    Request question;
    question.mutable_admin()->set_log_in(what.SerializeAsString());
    return ask(question);
  }

  tl::expected<Grant, refusal> check(std::string_view token) override {
    auto authority = access_.use_token(std::string{token});
    if (!authority)
      return tl::unexpected{authority.error()};
    Grant grant;
    if (!grant.ParseFromString(authority->grant()) || grant.account().empty())
      return tl::unexpected{unreadable()};
    return grant;
  }

  tl::expected<std::string, refusal> activate(std::string_view code, AccountActivate how) override {
    Request question;
    auto& x = *question.mutable_admin()->mutable_activation();
    x.set_code(std::string{code});
    x.set_activate(how.SerializeAsString());
    return ask(question);
  }

  tl::expected<std::string, refusal> invitation(const AccountDetails& of) override {
    Request question;
    question.mutable_admin()->set_invitation(of.account());
    return ask(question);
  }

private:
  tl::expected<std::string, refusal> ask(const Request& question) {
    return access_.ask(question).map(
      [](Reply reply) { return std::move(*reply.mutable_admin()->mutable_credential()); });
  }

  cluster_access& access_;
};

class connected_access final : public cluster_access {
public:
  connected_access(std::unique_ptr<caf::actor_system_config> config,
                   std::unique_ptr<caf::actor_system> system, uint32_t partitions,
                   int64_t deadline_ms)
    : deadline_ms_{deadline_ms},
      config_{std::move(config)},
      system_{std::move(system)},
      routes_{partitions},
      leaders_{std::make_shared<cluster::leader_watch>(partitions)} {}

  ~connected_access() override {
    store_.reset();
    background_store_.reset();
    if (client_) {
      caf::scoped_actor self{*system_};
      self->send_exit(client_, caf::exit_reason::user_shutdown);
      self->wait_for(client_);
      client_ = nullptr;
      desk_.reset();
    }
    connector_.reset();
    while (environment_ && environment_->running->load() > 0)
      std::this_thread::sleep_for(std::chrono::microseconds{100});
    if (environment_)
      environment_->owner = nullptr;
  }

  void connect(const connection& where, const cluster::connector_options& options) {
    started_ms_ = actors::system_clock().steady_ms();
    environment_ = std::make_shared<cluster::peer_environment>();
    environment_->routes = &routes_;
    environment_->replicas = std::make_shared<cluster::replica_table>();
    environment_->time = &actors::system_clock();
    peers_ = std::make_shared<cluster::peer_table>();
    cluster::wire_hello hello;
    hello.version = cluster::own_wire_version();
    connector_
      = std::make_unique<cluster::connector>(*system_, environment_, peers_, hello, options);
    client_ = system_->spawn<cluster::client_actor>(
      routes_, peers_, leaders_, environment_, where.own_node,
      [this](const std::vector<cluster::node_address>& nodes) {
        // One that is alone has no address for others.
        for (auto& node : nodes)
          if (!node.host.empty())
            connector_->add(node);
      });
    environment_->owner = client_;
    desk_ = std::make_unique<question_desk>(*system_, client_, deadline_ms_);
    channel_ = std::make_unique<leader_channel>(*desk_, false);
    background_channel_ = std::make_unique<leader_channel>(*desk_, true);
    background_store_ = std::make_unique<remote_store>(*background_channel_, routes_.partitions());
    store_ = std::make_unique<remote_store>(*channel_, routes_.partitions());
    for (auto& node : where.nodes)
      connector_->add({0, node.host, node.port});
    wait_for_nodes();
  }

  caf::actor_system& system() noexcept override { return *system_; }
  const actors::router& routes() const noexcept override { return routes_; }
  const storage::store& store() const noexcept override { return *store_; }
  const storage::store& background_store() const noexcept override { return *background_store_; }

  actors::client_options sending() const override { return {.deadline_ms = deadline_ms_}; }

  std::optional<uint32_t> partition_without_leader() const override {
    return leaders_->first_lost(actors::system_clock().steady_ms());
  }

  void expect_all(bool with_states) override {
    store_->expect_all(with_states);
    background_store_->expect_all(with_states);
  }

  read_channel& reads() override { return *background_channel_; }

  std::optional<refusal> failure() const override {
    return desk_->stopped() ? std::optional{not_wanted()} : std::nullopt;
  }

  tl::expected<cluster::TailBatch, refusal> tail(const cluster::TailQuery& query) override {
    Request question;
    *question.mutable_admin()->mutable_tail() = query;
    return desk_->ask_any(std::move(question)).map([](Reply reply) {
      return std::move(*reply.mutable_admin()->mutable_tail());
    });
  }

  void stop_waiting_when(std::function<bool()> stop) override {
    desk_->stop_waiting_when(std::move(stop));
  }

  const caf::actor& query_relay() const noexcept override { return client_; }

  std::vector<uint32_t> connected() override { return desk_->connected(); }

  tl::expected<std::unique_ptr<credential_signer>, refusal> signer(actors::client&) override {
    return std::make_unique<node_signer>(*this);
  }

  tl::expected<cluster::Authority, refusal> use_token(const std::string& token) override {
    return use({token, {}, {}, {}});
  }

  tl::expected<cluster::Authority, refusal> use_certificate(
    const std::filesystem::path& certificate, const std::filesystem::path& key) override {
    std::ifstream in{certificate};
    std::string text(max_certificate_bytes, '\0');
    in.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<size_t>(in.gcount()));
    if (text.empty())
      return tl::unexpected<refusal>{
        {INVALID_ARGUMENT, "Cannot read the certificate " + certificate.string() + "."}};
    if (auto works = sign_challenge(key, {}); !works)
      return tl::unexpected{works.error()};
    return use({{}, {}, std::move(text), key});
  }

  tl::expected<cluster::Authority, refusal> use_tokens_of(
    std::function<std::string()> mint) override {
    return use({{}, std::move(mint), {}, {}});
  }

  bool settle(int64_t timeout_ms) override { return wait_until_idle(timeout_ms, false); }
  bool settle_messages(int64_t timeout_ms) override { return wait_until_idle(timeout_ms, true); }

  /// At rest when all partitions were, twice in a row and with nothing handled in between.
  bool wait_until_idle(int64_t timeout_ms, bool ignores_store) {
    const auto& time = actors::system_clock();
    Request question;
    question.set_activity(true);
    question.set_ignores_store(ignores_store);
    question.set_begun_until_ms(time.now_ms());
    uint64_t handled_before = 0;
    bool idle_before = false;
    for (auto deadline = time.steady_ms() + timeout_ms;
         time.steady_ms() < deadline && !desk_->stopped();) {
      bool idle = true;
      uint64_t handled = 0;
      std::vector<bool> spoken_for(routes_.partitions());
      for (auto& reply : desk_->ask_all(question)) {
        idle = idle && reply.code() == 0 && reply.activity().idle();
        handled += reply.activity().handled();
        for (auto partition : reply.activity().partition())
          if (partition < spoken_for.size())
            spoken_for[partition] = true;
      }
      idle = idle && std::ranges::find(spoken_for, false) == spoken_for.end();
      if (idle && idle_before && handled == handled_before)
        return true;
      idle_before = idle;
      handled_before = handled;
      std::this_thread::sleep_for(std::chrono::milliseconds{idle ? 1 : 5});
    }
    return false;
  }

  void passivate_all() override {
    Request question;
    question.set_passivate(true);
    desk_->ask_all(question);
  }

  answer drop_dead_letter(const std::string& id) override {
    Request question;
    question.mutable_partition()->set_drop_dead_letter(id);
    auto address = id.substr(0, id.rfind('@'));
    auto reply = desk_->ask_partition(routes_.index_of(address), std::move(question));
    return reply ? answer{id, OK, {}, {}, 0, false}
                 : answer{id, reply.error().code, reply.error().text, {}, 0, false};
  }

  std::string summary() const override {
    char line[64];
    auto elapsed = actors::system_clock().steady_ms() - started_ms_;
    std::snprintf(line, sizeof line, "Elapsed                         %.2f s\n",
                  static_cast<double>(elapsed) / 1000.0);
    return line;
  }

  tl::expected<Reply, refusal> ask(const Request& question) override {
    return desk_->ask_any(question);
  }

  std::vector<Reply> ask_all(const Request& question) override { return desk_->ask_all(question); }

  tl::expected<Reply, refusal> ask_partition(uint32_t partition, const Request& question) override {
    return desk_->ask_partition(partition, question);
  }

  /// How far this program's clock is behind those of the nodes; 0 if it is not.
  int64_t clock_lag_ms() {
    int64_t lag_ms = 0;
    const caf::scoped_actor self{*system_};
    self->request(client_, std::chrono::seconds{1}, cluster::connected_query{})
      .receive([&](const cluster::connected_nodes& x) { lag_ms = x.ahead_ms; },
               [](const caf::error&) {});
    return lag_ms;
  }

private:
  tl::expected<cluster::Authority, refusal> use(const cluster::use_credentials& whose) {
    return desk_->use(whose).map(
      [](Reply reply) { return std::move(*reply.mutable_admin()->mutable_authority()); });
  }

  /// A moment for the connections to all nodes, so that questions about all of them find them; one
  /// that is down is not waited for.
  void wait_for_nodes() {
    constexpr int64_t moment_ms = 500;
    const auto& time = actors::system_clock();
    Request question;
    question.set_map(true);
    for (auto deadline = time.steady_ms() + moment_ms; time.steady_ms() < deadline;) {
      caf::scoped_actor self{*system_};
      cluster::ClusterMap map;
      std::vector<uint32_t> connected;
      self->request(client_, std::chrono::seconds{1}, cluster::ask_node{0, question})
        .receive([&](const Reply& x) { map = x.map(); }, [](const caf::error&) {});
      self->request(client_, std::chrono::seconds{1}, cluster::connected_query{})
        .receive([&](const cluster::connected_nodes& x) { connected = x.nodes; },
                 [](const caf::error&) {});
      const auto is_settled = [&](const cluster::Node& x) {
        return std::ranges::find(connected, x.id()) != connected.end()
               || connector_->has_failed({x.id(), x.host(), static_cast<uint16_t>(x.port())});
      };
      if (map.node_size() > 0 && std::ranges::all_of(map.node(), is_settled))
        return;
      std::this_thread::sleep_for(std::chrono::milliseconds{5});
    }
  }

  int64_t deadline_ms_;
  std::unique_ptr<caf::actor_system_config> config_;
  std::unique_ptr<caf::actor_system> system_;
  actors::router routes_;
  std::shared_ptr<cluster::leader_watch> leaders_;
  std::shared_ptr<cluster::peer_environment> environment_;
  std::shared_ptr<cluster::peer_table> peers_;
  std::unique_ptr<cluster::connector> connector_;
  caf::actor client_;
  std::unique_ptr<question_desk> desk_;
  std::unique_ptr<leader_channel> channel_;
  std::unique_ptr<leader_channel> background_channel_;
  std::unique_ptr<remote_store> store_;
  std::unique_ptr<remote_store> background_store_;
  int64_t started_ms_ = 0;
};

/// The first words of the first node that answers; why none does, otherwise.
tl::expected<cluster::wire_welcome, refusal> meet(caf::actor_system& system,
                                                  const connection& where,
                                                  const cluster::connector_options& options) {
  std::string why;
  std::optional<std::string> other_application;
  cluster::wire_hello hello;
  hello.version = cluster::own_wire_version();
  // One that hangs is left behind after a moment, and waited for when nobody else answers.
  constexpr int64_t moment_ms = 500;
  auto nodes = where.nodes;
  for (size_t i = 0; i < nodes.size(); ++i) {
    const auto node = nodes[i];
    const auto& time = actors::system_clock();
    const auto can_wait = i < where.nodes.size() && i + 1 < nodes.size();
    auto is_slow = false;
    auto gateway = cluster::reach(system, {0, node.host, node.port}, options, {},
                                  [&, until_ms = time.steady_ms() + moment_ms] {
                                    is_slow = can_wait && time.steady_ms() > until_ms;
                                    return is_slow;
                                  });
    if (is_slow) {
      nodes.push_back(node);
      continue;
    }
    if (!gateway) {
      why += (why.empty() ? "" : "; ") + to_string(node) + ": " + gateway.error();
      continue;
    }
    caf::scoped_actor self{system};
    cluster::wire_welcome welcome;
    welcome.refused = "no response";
    // A stalled node hangs up, and a request would wait for its deadline all the same.
    self->monitor(*gateway);
    self->send(*gateway, hello);
    self->receive(
      [&](const cluster::wire_welcome& x) {
        welcome = x;
        if (auto wrong = check_application_name(cluster::parse_wire_version(x.version).application,
                                                "The node at " + to_string(node))) {
          welcome.refused = *wrong;
          other_application = std::move(wrong);
        }
      },
      [&](const caf::down_msg&) { welcome.refused = "connection closed by the node"; },
      [](const caf::error&) {}, caf::after(std::chrono::seconds{3}) >> [] {});
    if (welcome.refused.empty() && welcome.partitions > 0)
      return welcome;
    why += (why.empty() ? "" : "; ") + to_string(node) + ": " + welcome.refused;
  }
  if (other_application)
    return tl::unexpected<refusal>{{CONFLICT, std::move(*other_application)}};
  return tl::unexpected<refusal>{{UNAVAILABLE, "Cannot connect to any node. " + why + "."}};
}

} // namespace

const storage::store& background_store_of(const league_access& access) {
  const auto* cluster = dynamic_cast<const cluster_access*>(&access);
  return cluster ? cluster->background_store() : access.store();
}

tl::expected<std::unique_ptr<cluster_access>, refusal> connect_access(const connection& where,
                                                                      const configuration& config) {
  actors::register_message_types();
  cluster::register_cluster_types();
  auto caf_config
    = make_client_caf_config(config, where.tls.ca, where.tls.certificate, where.tls.key);
  auto system = std::make_unique<caf::actor_system>(*caf_config);
  auto options = connector_options_of(config);
  options.tls = !where.tls.empty();
  auto met = meet(*system, where, options);
  if (!met)
    return tl::unexpected{met.error()};
  auto access = std::make_unique<connected_access>(
    std::move(caf_config), std::move(system), met->partitions,
    config.cluster.value_or(cluster_configuration{}).request_deadline_ms);
  access->connect(where, options);
  return std::unique_ptr<cluster_access>{std::move(access)};
}

tl::expected<std::unique_ptr<cluster_access>, refusal> connect_for_command(
  const common_options& options) {
  auto token = find_token({});
  if (!token)
    return tl::unexpected<refusal>{{INVALID_ARGUMENT, token.error()}};
  auto access = connect_access(*options.connect, options.config);
  if (!access)
    return access;
  if (!token->empty()) {
    // What needs no rights, as logging in again, works without it.
    if (auto done = (*access)->use_token(*token); !done)
      std::cerr << "Ignoring the token in TOUCHLINE_TOKEN: " << done.error().text << '\n';
  } else if (auto done = act_without_token(**access, *options.connect); !done) {
    return tl::unexpected{done.error()};
  }
  return access;
}

tl::expected<void, refusal> act_without_token(cluster_access& access, const connection& where) {
  if (!where.owned.empty())
    return act_as_owner(access, where.owned);
  // One without a role says nothing: what it may is decided where something is asked for.
  if (!where.tls.certificate.empty())
    (void)access.use_certificate(where.tls.certificate, where.tls.key);
  return {};
}

std::optional<connection> find_door(const configuration& config) {
  const auto hidden = find_hidden_server(config.data_directory);
  auto where = hidden && hidden->contact.port != 0 ? host_port{"127.0.0.1", hidden->contact.port}
                                                   : read_node_door(config.data_directory);
  if (!where)
    return std::nullopt;
  return connection{{*where}, {}, config.data_directory};
}

tl::expected<void, refusal> act_as_owner(cluster_access& access,
                                         const std::filesystem::path& data_directory) {
  const auto hidden = find_hidden_server(data_directory);
  const auto told = hidden ? identity_key::of_bytes(hidden->contact.key) : std::nullopt;
  auto key = told ? *told : identity_key::open(data_directory);
  if (!key)
    return tl::unexpected{key.error()};
  // The session expires by the cluster's time.
  auto* connected = dynamic_cast<connected_access*>(&access);
  auto mint = [key = *key, lag_ms = connected ? connected->clock_lag_ms() : 0] {
    auto now = actors::system_clock().now_ms() + lag_ms;
    const certificate_holder owner{"owner-of-the-data-directory", OPERATOR};
    return cluster::sign_session(key, owner, now + cluster::session_ms).token();
  };
  return access.use_tokens_of(std::move(mint)).map([](auto&&) {});
}

} // namespace touchline::nodes
