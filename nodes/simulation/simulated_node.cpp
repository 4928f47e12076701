#include "nodes/simulation/simulated_node.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/local_messages.hpp"
#include "messages/runtime/codec.hpp"
#include "nodes/simulation/node_guard.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>
#include <caf/send.hpp>

#include <spdlog/spdlog.h>

#include <algorithm>
#include <unordered_map>
#include <utility>

namespace touchline::simulated {

namespace {

void pass_on(const caf::actor& to, const caf::actor& from, caf::message content) {
  caf::actor_cast<caf::abstract_actor*>(to)->enqueue(
    caf::make_mailbox_element(caf::actor_cast<caf::strong_actor_ptr>(from), caf::make_message_id(),
                              {}, std::move(content)),
    nullptr);
}

uint64_t content_of(const header& head, uint32_t number) {
  return trace::of(head.to + '<' + head.message_id()) + number;
}

uint64_t content_of(const answer& x) {
  return trace::of(x.id) + x.position * 2 + static_cast<uint64_t>(x.code) * 1'000'003;
}

uint64_t content_of(const actors::acknowledgements& x) {
  trace sum;
  for (auto& entry : x.entries) {
    sum.add(entry.from + '<' + entry.to);
    sum.add(entry.sequence);
  }
  return sum.value();
}

/// Takes one question, lets it be asked elsewhere, and gives the answer to whoever wanted it.
caf::behavior courier(caf::event_based_actor* self,
                      const std::function<void(const caf::actor& asker)>& ask) {
  auto promise = std::make_shared<caf::response_promise>();
  return {[=](const cluster::peer_request&) {
            *promise = self->make_response_promise();
            ask(caf::actor{self});
            return *promise;
          },
          [=](const cluster::Reply& x) {
            promise->deliver(x);
            self->quit();
          }};
}

/// Asks an actor for somebody who is none.
template <class Result, class Query>
void ask(caf::actor_system& system, const caf::actor& whom, Query query,
         std::function<void(const Result&)> then) {
  system.spawn(
    [whom, query = std::move(query), then = std::move(then)](caf::event_based_actor* self) {
      self->request(whom, caf::infinite, query)
        .then([then](const Result& x) { then(x); }, [](const caf::error&) {});
    });
}

} // namespace

/// What a replica sees of the network.
struct simulated_node::network_of_node final : cluster::replica_network {
  explicit network_of_node(simulated_node& node) : self{node} {}

  void send(uint32_t partition, consensus::outgoing message) override {
    auto& to = self.around_.reached_as(consensus::node_of(message.to));
    if (!to.is_up() || !self.listens_to(to.life_->start.mark()))
      return;
    auto content = trace::of(message.bytes);
    const cargo load{message.bytes.size(), cargo::kind::consensus, partition, message.may_overtake};
    self.around_.network->send(
      self.place_, to.place_, content,
      [&to, partition, start = self.life_->start.mark(), m = std::move(message)] {
        auto replica = to.life_->replicas->at(partition);
        if (replica && m.to == to.server() && to.listens_to(start))
          caf::anon_send(replica, cluster::consensus_input{m.bytes});
      },
      load);
  }

  void ask_content(uint32_t partition, consensus::server_id from,
                   cluster::ContentQuery query) override {
    auto& to = self.around_.reached_as(consensus::node_of(from));
    if (query.cursor().empty())
      ++self.copies_[partition];
    self.around_.network->send(
      self.place_, to.place_, trace::of(query.cursor()),
      [&to, me = self.id_, partition, query] { to.give_content(me, partition, query); });
  }

  bool connected(uint32_t node) const override {
    auto& network = *self.around_.network;
    return network.is_up(node)
           && (!network.is_cut(node, self.place_) || network.relay_of(node, self.place_) != 0);
  }

  simulated_node& self;
};

/// Shows each batch to the observer before it is replicated.
struct simulated_node::log_of_node final : actors::commit_log {
  explicit log_of_node(simulated_node& node)
    : self{node},
      log{node.life_->replicas, node.life_->queues, node.around_.replica} {}

  storage::submitted submit(uint64_t epoch, storage::write_batch&& batch,
                            storage::commit_token token) override {
    if (auto* observer = self.around_.observer; observer && self.place_ == self.id_ && self.is_up())
      observer->submitting(self.id_, batch, token);
    return log.submit(epoch, std::move(batch), token);
  }

  bool is_shared(uint32_t partition) const override { return log.is_shared(partition); }
  std::string last_error() const override { return log.last_error(); }

  simulated_node& self;
  cluster::replicated_log log;
};

simulated_node& surroundings::reached_as(uint32_t node) const {
  constexpr uint64_t half = 500;
  auto has_twin = twin && twin->is_up() && twin->id() == node;
  return has_twin && chance->chance(half) ? *twin : *nodes[node];
}

simulated_node::simulated_node(surroundings& around, uint32_t place)
  : around_{around},
    place_{place},
    id_{place},
    clock_{*around.time} {}

simulated_node::~simulated_node() = default;

// -- life -----------------------------------------------------------------------------------------

bool simulated_node::start(bool accepts_loss) {
  disk_->set_journal(around_.journal_bytes);
  birth();
  const auto mark = ++around_.last_mark;
  auto start = cluster::begin_life(*disk_, self(), mark, accepts_loss ? mark : 0);
  if (!start)
    return false;
  life_ = std::make_shared<life>();
  life_->start = std::move(*start);
  ++lives_;
  if (around_.doubts_clocks)
    life_->clock = std::make_unique<cluster::clock_watch>(clock_, *disk_, around_.runtime);
  storage::writer_options options;
  options.own_thread = false;
  options.on_journaled
    = [replicas = life_->replicas](std::span<const storage::commit_token> tokens) {
        cluster::tell_replicas(*replicas, tokens, nullptr, true);
      };
  options.source_of = [](storage::commit_token token) {
    return static_cast<uint8_t>(cluster::write_token::partition(token));
  };
  life_->writer = std::make_unique<storage::writer>(
    *disk_,
    [replicas = life_->replicas](std::span<const storage::commit_token> tokens,
                                 const storage::storage_error* error) {
      cluster::tell_replicas(*replicas, tokens, error);
    },
    options);
  life_->log = std::make_unique<log_of_node>(*this);
  make_links();
  make_runtime();
  make_replicas();
  around_.network->node_up(place_);
  if (around_.guarded)
    make_guard(accepts_loss);
  return true;
}

cluster::Node simulated_node::self() const {
  cluster::Node out;
  out.set_id(id_);
  out.set_incarnation(incarnation_);
  return out;
}

void simulated_node::put_in(std::unique_ptr<storage::memory_store> disk) {
  spdlog::info("{} us: node {} is restored from an old disk image", around_.time->now_us(), id_);
  disk_ = std::move(disk);
  has_old_disk_ = true;
}

void simulated_node::put_in_empty() {
  disk_ = std::make_unique<storage::memory_store>();
  has_old_disk_ = false;
  ++incarnation_;
}

void simulated_node::pretend(const simulated_node& other, const storage::memory_store& image) {
  id_ = other.id_;
  incarnation_ = other.incarnation_;
  disk_ = image.image();
}

void simulated_node::birth() {
  if (disk_->transactions() > 0 || incarnation_ > 1)
    return;
  std::vector<consensus::server> members;
  for (auto& node : around_.nodes)
    if (node)
      members.push_back({node->server(), consensus::server_role::voter});
  std::vector<storage::write_batch> batches;
  for (uint32_t i = 0; i < around_.partitions; ++i)
    batches.push_back(cluster::newborn_rows(cluster::group_of(i), members));
  (void)disk_->commit(batches);
}

void simulated_node::make_links() {
  life_->gateway = around_.system->spawn([this](caf::event_based_actor* self) -> caf::behavior {
    // A partition that ends leaves its callers an error.
    self->set_error_handler([](caf::error&) {});
    return {[this](const answer& x) { answered(x); }};
  });
  life_->links.resize(around_.nodes.size());
  for (uint32_t peer = 1; peer < around_.nodes.size(); ++peer) {
    if (peer == id_)
      continue;
    life_->links[peer]
      = around_.system->spawn([this, peer](caf::event_based_actor* self) -> caf::behavior {
          self->set_default_handler([this, peer, self](caf::message& x) -> caf::skippable_result {
            forward(peer, x, self->current_sender());
            return caf::delegated<caf::message>{};
          });
          return {
            [this, peer](const actors::acknowledgements& x) { acknowledge(peer, x); },
            [this, peer, self](const cluster::peer_request& x) {
              auto promise = self->make_response_promise();
              promise.delegate(
                self->spawn(courier, [this, peer, of = x.body.partition().partition()](
                                       const caf::actor& asker) { ask_members(peer, of, asker); }),
                x);
              return promise;
            }};
        });
  }
}

void simulated_node::make_runtime() {
  actors::runtime_setup setup;
  setup.options = around_.runtime;
  setup.options.partitions = around_.partitions;
  setup.kinds = around_.kinds;
  setup.node = "node-" + std::to_string(id_);
  setup.time = life_->clock ? &life_->clock->time() : &clock_;
  auto step_down = [replicas = life_->replicas](uint32_t partition) {
    auto replica = replicas->at(partition);
    if (replica)
      caf::anon_send(replica, cluster::hand_over{});
    return replica != nullptr;
  };
  life_->runtime = actors::runtime::start(*around_.system, std::move(setup),
                                          {disk_.get(), life_->log.get(), std::move(step_down)});
  life_->runtime->routes().set_uses_archive(around_.uses_archive);
}

void simulated_node::make_replicas() {
  auto environment = std::make_shared<cluster::replica_environment>();
  environment->store = disk_.get();
  environment->reaches->read(*disk_);
  environment->writer = life_->writer.get();
  environment->runtime = life_->runtime.get();
  environment->time = &clock_;
  environment->network = std::make_shared<network_of_node>(*this);
  environment->queues = life_->queues;
  environment->replicas = life_->replicas;
  environment->options = around_.replica;
  if (around_.compares_histories) {
    environment->options.core.leader_mark = life_->start.mark();
    environment->histories->read(*disk_);
  }
  environment->partitions = around_.partitions;
  environment->self = server();
  environment->seed = static_cast<uint32_t>(uint64_t{id_} * 1'000 + lives_);
  environment->tell = [this](const cluster::replica_news& news) { heard(news); };
  life_->environment = environment;
  for (uint32_t i = 0; i < around_.partitions; ++i)
    life_->replicas->set(
      i, around_.system->spawn<cluster::replica_actor>(
           std::shared_ptr<const cluster::replica_environment>{environment}, i, uint8_t{1}));
  place_replicas();
}

/// Where nobody is preferred and everybody is there, nothing is said.
void simulated_node::place_replicas() {
  auto nodes = static_cast<uint32_t>(around_.nodes.size()) - 1;
  auto is_first = [](auto& node) { return !node || node->incarnation_ == 1; };
  if (!around_.balanced && std::ranges::all_of(around_.nodes, is_first))
    return;
  for (auto& [partition, replica] : life_->replicas->all()) {
    cluster::place_replicas placed;
    for (uint32_t k = 0; k < nodes; ++k)
      placed.wanted.push_back(around_.nodes[(partition + k) % nodes + 1]->server());
    caf::anon_send(replica, std::move(placed));
  }
}

void simulated_node::make_guard(bool accepts_loss) {
  auto environment = std::make_shared<cluster::node_environment>();
  environment->replicas_of = life_->environment;
  environment->peers = std::make_shared<cluster::peer_table>();
  for (uint32_t peer = 1; peer < life_->links.size(); ++peer)
    environment->peers->set(peer, life_->links[peer]);
  environment->store = disk_.get();
  environment->time = &clock_;
  environment->clock = life_->clock.get();
  environment->partitions = around_.partitions;
  environment->self = self();
  environment->life = life_->start;
  environment->accepts_loss = accepts_loss;
  environment->replication = static_cast<uint32_t>(around_.nodes.size()) - 1;
  guarded_node hands;
  hands.tell = [this](uint32_t node, const cluster::News& news) {
    auto& to = around_.reached_as(node);
    cluster::peer_identity who;
    who.node = id_;
    around_.network->send(place_, to.place_, trace::of(news.SerializeAsString()),
                          [&to, who, news] {
                            caf::anon_send(to.life_->guard, cluster::news_input{who, news});
                          },
                          {news.ByteSizeLong()});
  };
  hands.meet = [this](const cluster::Life& other) {
    return is_up() && life_->met.insert(other.mark()).second;
  };
  hands.stand_apart = [this] { stand_apart(); };
  hands.renew = [this] {
    // An actor cannot end its own node. A twin is no member, and nobody lets it begin anew.
    if (place_ == id_)
      around_.time->after(1, [this, of = std::weak_ptr{life_}] {
        // Nothing of this life may be held when it ends.
        const auto goes_on = is_up() && of.lock() == life_;
        if (goes_on)
          around_.renew(id_);
      });
  };
  if (around_.relays && place_ == id_)
    hands.links = std::make_shared<simulated_links>(
      *around_.network, id_, environment->replication,
      std::bind_front(&simulated_node::connection_changed, this));
  life_->guard = around_.system->spawn<node_guard>(
    environment, static_cast<uint32_t>(around_.nodes.size()) - 1, std::move(hands));
}

void simulated_node::connection_changed(uint32_t node, bool is_lost) {
  if (!is_up())
    return;
  // A real node has a new actor for each connection, which changes its routes.
  auto& routes = life_->runtime->routes();
  for (uint32_t i = 0; i < around_.partitions; ++i)
    if (routes.at(i) == life_->links[node]) {
      routes.set_elsewhere(i, nullptr);
      routes.set_elsewhere(i, life_->links[node]);
    }
  if (is_lost)
    for (auto& [partition, replica] : life_->replicas->all())
      caf::anon_send(replica, cluster::peer_lost{node});
}

void simulated_node::stand_apart() {
  if (!is_up())
    return;
  life_->met.clear();
  for (auto& [partition, replica] : life_->replicas->all()) {
    life_->replicas->set(partition, nullptr);
    caf::anon_send_exit(replica, caf::exit_reason::user_shutdown);
  }
}

/// What others say counts when both have told which start of which directory they are.
bool simulated_node::listens_to(uint64_t start) const {
  return !around_.guarded || life_->met.contains(start);
}

void simulated_node::heard(const cluster::replica_news& news) {
  if (!is_up())
    return;
  caf::anon_send(life_->guard, news);
  auto leader = consensus::node_of(news.leader);
  life_->runtime->routes().set_elsewhere(
    news.partition, leader == 0 || leader == id_ ? nullptr : life_->links[leader]);
  if (news.expelled)
    expelled_from_.insert(news.partition);
  else
    expelled_from_.erase(news.partition);
  around_.heard(id_, news);
}

void simulated_node::crash(uint32_t loss_permille) {
  if (std::exchange(life_->ending, true))
    return;
  if (around_.observer && place_ == id_)
    around_.observer->node_ended(id_);
  around_.network->node_down(place_, loss_permille);
  life_->writer->discard();
  for (auto& [partition, replica] : life_->replicas->all())
    caf::anon_send_exit(replica, caf::exit_reason::kill);
  for (auto& link : life_->links)
    if (link)
      caf::anon_send_exit(link, caf::exit_reason::kill);
  caf::anon_send_exit(life_->gateway, caf::exit_reason::kill);
  if (life_->guard)
    caf::anon_send_exit(life_->guard, caf::exit_reason::kill);
  life_->runtime->begin_end();
}

void simulated_node::bury() {
  life_->runtime.reset();
  // The replicas and their table own each other.
  for (const auto& [partition, replica] : life_->replicas->all())
    life_->replicas->set(partition, nullptr);
  life_.reset();
}

// -- disk -----------------------------------------------------------------------------------------

bool simulated_node::disk_is_idle() const {
  return life_->writer->statistics().queued == 0;
}

void simulated_node::pump_disk() {
  if (!is_up() || life_->syncing || disk_is_idle())
    return;
  life_->syncing = true;
  around_.time->after(around_.chance->between(speed_.min_us, speed_.max_us),
                      [this, of = std::weak_ptr{life_}] {
                        auto now = of.lock();
                        if (!now || now->ending)
                          return;
                        now->syncing = false;
                        // A transaction may follow the journal's record at once, or wait for the
                        // next one.
                        constexpr uint64_t rarely = 4;
                        if (!now->writer->journal_next() || around_.chance->between(1, rarely) == 1)
                          now->writer->commit_next();
                        around_.seen->add(uint64_t{place_} << 48 | disk_->transactions());
                      });
}

// -- traffic --------------------------------------------------------------------------------------

void simulated_node::take_command(header head, uint32_t number,
                                  const std::shared_ptr<const google::protobuf::Message>& body,
                                  std::function<void(const answer&)> reply) {
  auto to = life_->runtime->routes().find(head.to);
  if (!to) {
    reply({head.id, UNAVAILABLE, "The partition has no known leader.", {}, 0, false, 0});
    return;
  }
  deliver(to, std::move(head), number, *body, std::move(reply));
}

void simulated_node::deliver(const caf::actor& to, header head, uint32_t number,
                             const google::protobuf::Message& body,
                             std::function<void(const answer&)> reply) {
  head.request = ++around_.last_token;
  life_->answers.emplace(head.request, std::move(reply));
  pass_on(to, life_->gateway, to_caf_message(std::move(head), number, body));
}

void simulated_node::answered(const answer& x) {
  if (!is_up())
    return;
  if (auto waits = life_->answers.extract(x.request))
    waits.mapped()(x);
}

/// To a partition that `peer` leads, from whoever is at this node.
void simulated_node::forward(uint32_t peer, const caf::message& content,
                             const caf::strong_actor_ptr& sender) {
  auto number = number_of_message(content);
  if (number == 0 || !is_up())
    return;
  const auto& head = content.get_as<header>(0);
  uint64_t token = 0;
  if (head.from_outside()) {
    token = ++around_.last_token;
    life_->answers.emplace(token, [sender, request = head.request](const answer& x) {
      auto reply = x;
      reply.request = request;
      if (auto to = caf::actor_cast<caf::actor>(sender))
        caf::anon_send(to, std::move(reply));
    });
  }
  auto& to = around_.reached_as(peer);
  around_.network->send(place_, to.place_, content_of(head, number),
                        [&to, me = id_, content, token] { to.take_message(me, content, token); });
}

void simulated_node::take_message(uint32_t peer, const caf::message& content, uint64_t token) {
  const auto& head = content.get_as<header>(0);
  auto to = life_->runtime->routes().here(life_->runtime->routes().index_of(head.to));
  if (token == 0) {
    if (to)
      pass_on(to, life_->gateway, content);
    return;
  }
  auto reply = [this, peer, token](const answer& x) {
    auto y = x;
    y.request = token;
    auto& from = around_.reached_as(peer);
    around_.network->send(place_, from.place_, content_of(x), [&from, y] { from.answered(y); });
  };
  if (to)
    deliver(to, head, number_of_message(content), *body_of_message(content), reply);
  else
    reply({head.id, UNAVAILABLE, "This node is not the leader of the partition.", {}, 0, false, 0});
}

void simulated_node::acknowledge(uint32_t peer, const actors::acknowledgements& x) {
  auto& to = around_.reached_as(peer);
  if (is_up())
    around_.network->send(place_, to.place_, content_of(x),
                          [&to, x] { to.take_acknowledgements(x); });
}

void simulated_node::take_acknowledgements(const actors::acknowledgements& x) {
  if (x.entries.empty())
    return;
  auto& routes = life_->runtime->routes();
  // All of them are about messages of one partition.
  if (auto here = routes.here(routes.index_of(x.entries.front().from)))
    caf::anon_send(here, x);
}

void simulated_node::give_content(uint32_t asker, uint32_t partition,
                                  const cluster::ContentQuery& query) {
  auto replica = life_->replicas->at(partition);
  if (!replica)
    return;
  auto back = [this, asker, partition, cursor = query.cursor()](const cluster::Reply& reply) {
    auto content = trace::of(reply.content().operations()) + reply.code();
    auto& to = around_.reached_as(asker);
    around_.network->send(place_, to.place_, content,
                          [&to, partition, cursor, reply] {
                            if (auto fetches = to.life_->replicas->at(partition))
                              caf::anon_send(fetches, cluster::content_arrived{cursor, reply});
                          },
                          {reply.ByteSizeLong(), cargo::kind::snapshot});
  };
  ask<cluster::Reply>(*around_.system, replica, cluster::content_request{query}, back);
}

/// For a node that stands apart: who leads a partition now.
void simulated_node::ask_members(uint32_t peer, uint32_t partition, const caf::actor& asker) {
  auto& to = around_.reached_as(peer);
  around_.network->send(place_, to.place_, partition, [this, &to, partition, asker] {
    to.ask_status(partition, [this, &to, asker](const cluster::ReplicaStatus& status) {
      around_.network->send(to.place_, place_, trace::of(status.role()), [asker, status] {
        cluster::Reply reply;
        *reply.mutable_members() = status;
        caf::anon_send(asker, std::move(reply));
      });
    });
  });
}

// -- looking inside -------------------------------------------------------------------------------

void simulated_node::ask_status(uint32_t partition,
                                std::function<void(const cluster::ReplicaStatus&)> then) {
  ask<cluster::ReplicaStatus>(*around_.system, life_->replicas->at(partition),
                              cluster::replica_status_query{}, std::move(then));
}

bool simulated_node::ask_activity(uint32_t partition,
                                  std::function<void(const actors::activity&)> then) {
  auto here = life_->runtime->routes().here(partition);
  if (here)
    ask<actors::activity>(*around_.system, here, actors::activity_query{}, std::move(then));
  return here != nullptr;
}

} // namespace touchline::simulated
