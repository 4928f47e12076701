#include "nodes/cluster/peers/client_actor.hpp"

#include "actors/runtime/local_messages.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/cluster/peers/wire_version.hpp"
#include "nodes/security/certificate_proof.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

namespace touchline::cluster {

namespace {

/// Well before a session is over, so that a renewal may fail once or twice.
constexpr std::chrono::milliseconds renewal{session_ms / 4};

} // namespace

client_actor::client_actor(caf::actor_config& config, actors::router& routes,
                           std::shared_ptr<peer_table> peers, std::shared_ptr<leader_watch> led,
                           std::shared_ptr<const peer_environment> connections, uint32_t own_node,
                           std::function<void(const std::vector<node_address>&)> found)
  : event_based_actor{config},
    routes_{routes},
    peers_{std::move(peers)},
    found_{std::move(found)},
    leaders_(routes.partitions()),
    led_{std::move(led)},
    connections_{std::move(connections)},
    own_node_{own_node} {}

caf::behavior client_actor::make_behavior() {
  return {[this](const peer_up& x) { came(x); },
          [this](const peer_down& x) { went(x); },
          [this](const news_input& x) { learn(x); },
          [](missing_replica) {},
          [](const serve_request&) {
            Reply reply;
            reply.set_code(static_cast<uint32_t>(UNSUPPORTED));
            reply.set_text("This process is a client, not a node.");
            return reply;
          },
          [this](const ask_leader& x) { return ask(way_to(x.partition), x.question); },
          [this](const peer_request& x) { return ask_gateways(x.body); },
          [this](const ask_node& x) {
            if (x.node == 0 && (x.question.admin().has_view() || x.question.admin().has_gateways()))
              return ask_gateways(x.question);
            if (x.node == 0)
              return ask(connected_.empty() ? caf::actor{} : connected_.front().second, x.question);
            return ask(peers_->at(x.node), x.question);
          },
          [this](use_credentials& x) { return use(x); },
          [this](renew_tick) {
            renewing_ = has_sessions();
            if (!renewing_)
              return;
            delayed_send(caf::actor{this}, renewal, renew_tick{});
            renew([](const Reply& x) {
              if (x.code() != 0)
                spdlog::warn("could not renew this client's session: {}", x.text());
            });
          },
          [this](connected_query) {
            connected_nodes out;
            out.ahead_ms = ahead_ms_;
            for (auto& [node, connection] : connected_)
              out.nodes.push_back(node);
            return out;
          }};
}

void client_actor::on_exit() {
  for (uint32_t i = 0; i < routes_.partitions(); ++i)
    routes_.set_elsewhere(i, nullptr);
  for (auto& [node, connection] : connected_) {
    peers_->set(node, nullptr);
    send_exit(connection, caf::exit_reason::user_shutdown);
  }
  for (auto& [node, connection] : coming_)
    send_exit(connection, caf::exit_reason::user_shutdown);
  connected_.clear();
  coming_.clear();
  relay_calls_.cancel_all();
  connections_ = nullptr;
  found_ = nullptr;
}

void client_actor::came(const peer_up& x) {
  auto node = x.who.node;
  auto is_coming = [&](auto& entry) { return entry.first == node; };
  // A direct connection replaces a relayed one.
  const auto is_needed = x.who.via == 0 ? !links_.is_direct(node) : !peers_->at(node);
  if (!is_needed || std::ranges::any_of(coming_, is_coming)
      || x.who.partitions != routes_.partitions()) {
    send_exit(x.connection, caf::exit_reason::user_shutdown);
    return;
  }
  relay_calls_.finish(node, x.connection);
  if (credentials_.token.empty()) {
    add(x);
    return;
  }
  coming_.emplace_back(node, x.connection);
  // One that is slow to say whom it takes this program for serves all the same.
  constexpr std::chrono::seconds patience{2};
  run_delayed(patience, [this, x] {
    if (std::erase(coming_, std::pair{x.who.node, x.connection}) > 0)
      add(x);
  });
  ask_then(x.connection, introduction(), [this, x](const Reply& y) {
    if (std::erase(coming_, std::pair{x.who.node, x.connection}) > 0)
      add(x);
    if (y.code() == static_cast<uint32_t>(UNAUTHENTICATED))
      renew([](const Reply&) {});
  });
}

void client_actor::add(const peer_up& x) {
  const auto node = x.who.node;
  if (const auto replaced = peers_->at(node)) {
    std::erase(connected_, std::pair{node, replaced});
    send_exit(replaced, caf::exit_reason::user_shutdown);
  }
  connected_.emplace_back(node, x.connection);
  peers_->set(node, x.connection, x.who.via != 0);
  links_.connected(node, x.who.via);
  put_cut_off_nodes_last();
  note_leaders();
  route();
}

void client_actor::went(const peer_down& x) {
  auto is_it = [&](auto& entry) { return entry.second.address() == x.connection; };
  std::erase_if(coming_, is_it);
  if (std::erase_if(connected_, is_it) == 0)
    return;
  peers_->set(x.who.node, nullptr);
  links_.lost(x.who.node, actors::system_clock().steady_ms());
  watch_links();
  led_for_.erase(x.who.node);
  note_leaders();
  route();
}

void client_actor::learn(const news_input& x) {
  const auto& news = x.news;
  ahead_ms_ = std::max(ahead_ms_, news.time_ms() - actors::system_clock().now_ms());
  if (news.has_map() && news.map().version() > map_version_) {
    map_version_ = news.map().version();
    std::vector<node_address> nodes;
    nodes_.clear();
    for (auto& node : news.map().node()) {
      nodes.push_back({node.id(), node.host(), static_cast<uint16_t>(node.port())});
      nodes_.push_back(node.id());
    }
    found_(nodes);
  }
  links_.hear(x.who.node, news, actors::system_clock().steady_ms());
  watch_links();
  for (auto& leader : news.leader())
    if (leader.partition() < leaders_.size() && leader.term() >= leaders_[leader.partition()].term)
      leaders_[leader.partition()] = {leader.term(), leader.node()};
  // A node that was cut off sees none where others do.
  auto& led = led_for_[x.who.node];
  led.clear();
  for (auto& leader : news.leader())
    if (std::ranges::find(news.leaderless(), leader.partition()) == news.leaderless().end())
      led.insert(leader.partition());
  put_cut_off_nodes_last();
  note_leaders();
  route();
}

/// A node that is cut off would describe a healthy cluster as having no leaders. The order can
/// also change while many partitions elect leaders at once.
void client_actor::put_cut_off_nodes_last() {
  // Otherwise one node could end up gathering the logs for all gateways.
  if (links_.is_direct(own_node_))
    std::ranges::stable_partition(connected_, [this](auto& x) { return x.first == own_node_; });
  size_t most = 0;
  for (const auto& [node, led] : led_for_)
    most = std::max(most, led.size());
  std::ranges::stable_partition(connected_, [&](const auto& x) {
    const auto led = led_for_.find(x.first);
    return led == led_for_.end() || 2 * led->second.size() >= most;
  });
}

/// Runs again and again, but only while a node is not connected.
void client_actor::watch_links() {
  if (watches_links_ || std::ranges::all_of(nodes_, [this](auto x) { return !!peers_->at(x); }))
    return;
  watches_links_ = true;
  run_delayed(std::chrono::milliseconds{relay_delay_ms}, [this] {
    watches_links_ = false;
    wire_hello hello;
    hello.version = own_wire_version();
    for (const auto route : links_.look(nodes_, actors::system_clock().steady_ms()))
      if (std::ranges::none_of(coming_, [route](auto& x) { return x.first == route.node; }))
        relay_calls_.call(connections_, hello, route, peers_->at(route.via));
    watch_links();
  });
}

/// A leader that this program cannot reach does not count, because only it can read the store.
void client_actor::note_leaders() {
  auto now = actors::system_clock().steady_ms();
  for (uint32_t i = 0; i < routes_.partitions(); ++i)
    led_->note(i,
               peers_->at(leaders_[i].node)
                 && std::ranges::any_of(led_for_, [i](auto& x) { return x.second.contains(i); }),
               now);
}

/// The leader's node if it is known and connected; else any: it passes on what it gets.
caf::actor client_actor::way_to(uint32_t partition) const {
  if (partition < leaders_.size())
    if (auto leader = peers_->at(leaders_[partition].node))
      return leader;
  return connected_.empty() ? caf::actor{} : connected_.front().second;
}

void client_actor::route() {
  for (uint32_t i = 0; i < routes_.partitions(); ++i)
    routes_.set_elsewhere(i, way_to(i));
}

/// A session that is over is made anew, and the question asked again.
caf::result<Reply> client_actor::ask(const caf::actor& peer, const Request& question) {
  auto promise = make_response_promise();
  ask_then(peer, question, [this, promise, peer, question](Reply reply) mutable {
    if (!has_sessions() || reply.code() != static_cast<uint32_t>(UNAUTHENTICATED)) {
      promise.deliver(std::move(reply));
      return;
    }
    renew([this, promise, peer, question](const Reply&) {
      ask_then(peer, question,
               [promise](Reply again) mutable { promise.deliver(std::move(again)); });
    });
  });
  return promise;
}

caf::result<Reply> client_actor::ask_gateways(const Request& question) {
  auto promise = make_response_promise();
  ask_in_turn(question, gateway_turn_, connected_.size(), promise);
  return promise;
}

/// Skips nodes that are too old to know the question. A node that reaches no gateway may be cut
/// off, so the caller's retry goes to the next one.
void client_actor::ask_in_turn(const Request& question, size_t turn, size_t left,
                               caf::response_promise promise) {
  if (connected_.empty())
    return promise.deliver(failed(UNAVAILABLE, "Not connected to any node of the cluster."));
  const auto node = connected_[turn % connected_.size()].first;
  request(caf::actor{this}, caf::infinite, ask_node{node, question})
    .then(
      [this, question, turn, left, promise](Reply& reply) mutable {
        const auto code = static_cast<ErrorCode>(reply.code());
        if (code == UNSUPPORTED || code == UNAVAILABLE)
          gateway_turn_ = turn + 1;
        if (code == UNSUPPORTED && left > 1)
          ask_in_turn(question, turn + 1, left - 1, std::move(promise));
        else
          promise.deliver(std::move(reply));
      },
      [promise](const caf::error&) mutable {
        promise.deliver(failed(UNAVAILABLE, "The node did not respond in time."));
      });
}

void client_actor::ask_then(const caf::actor& peer, const Request& question,
                            const reply_callback& then) {
  if (!peer) {
    then(failed(UNAVAILABLE, "Not connected to any node of the cluster."));
    return;
  }
  // A query has its own time limit, and would be run again if this gave up first.
  const std::chrono::milliseconds timeout{question.has_gateway() ? peer_options{}.request_ms
                                                                 : 20'000};
  request(peer, timeout, peer_request{question})
    .then([then](Reply& reply) { then(std::move(reply)); },
          [then](const caf::error&) {
            then(failed(UNAVAILABLE, "The node did not respond in time."));
          });
}

// -- on whose behalf ------------------------------------------------------------------------------

Request client_actor::introduction() const {
  Request out;
  out.mutable_admin()->set_who_am_i(true);
  out.mutable_who()->set_token(credentials_.token);
  out.mutable_who()->set_introduces(true);
  return out;
}

caf::result<Reply> client_actor::use(use_credentials& x) {
  auto promise = make_response_promise();
  credentials_ = std::move(x);
  ++generation_;
  if (has_sessions() && !std::exchange(renewing_, true))
    delayed_send(caf::actor{this}, renewal, renew_tick{});
  renew([promise](Reply reply) mutable { promise.deliver(std::move(reply)); });
  return promise;
}

void client_actor::renew(const reply_callback& then) {
  if (credentials_.mint)
    announce(credentials_.mint(), then);
  else if (!credentials_.certificate.empty())
    prove(connected_.empty() ? caf::actor{} : connected_.front().second, then);
  else
    announce(credentials_.token, then);
}

/// One node draws a challenge and gives a session for what is signed: every node believes it.
void client_actor::prove(const caf::actor& peer, const reply_callback& then) {
  Request draw;
  draw.mutable_admin()->mutable_challenge();
  auto generation = generation_;
  ask_then(peer, draw, [this, peer, then, generation](const Reply& drawn) {
    if (drawn.code() != 0 || generation != generation_) {
      then(drawn);
      return;
    }
    const auto& challenge = drawn.admin().challenge().challenge();
    auto signature = nodes::sign_challenge(credentials_.key, challenge);
    if (!signature) {
      then(failed(signature.error().code, signature.error().text));
      return;
    }
    Request proof;
    auto& x = *proof.mutable_admin()->mutable_proof();
    x.set_challenge(challenge);
    x.set_certificate(credentials_.certificate);
    x.set_signature(*signature);
    ask_then(peer, proof, [this, then, generation](const Reply& session) {
      // Somebody else may have logged in meanwhile.
      if (session.code() == 0 && generation == generation_)
        announce(session.admin().session().token(), then);
      else
        then(session);
    });
  });
}

/// Answered by the first node that is certain: what is sent to another one waits there until that
/// knows as well.
void client_actor::announce(std::string token, const reply_callback& then) {
  credentials_.token = std::move(token);
  struct round {
    size_t open = 1;
    Reply last = failed(UNAVAILABLE, "Not connected to any node of the cluster.");
    reply_callback then;

    void done(std::optional<Reply> x) {
      auto code = x ? static_cast<ErrorCode>(x->code()) : UNAVAILABLE;
      auto is_certain = x && code != UNAVAILABLE && code != OVERLOADED && code != DEADLINE_EXCEEDED;
      if (x)
        last = std::move(*x);
      if (--open > 0 && !is_certain)
        return;
      if (auto tell = std::exchange(then, {}))
        tell(std::move(last));
    }
  };
  auto all = std::make_shared<round>();
  all->then = then;
  for (auto* known : {&connected_, &coming_})
    for (auto& [node, connection] : *known) {
      ++all->open;
      ask_then(connection, introduction(), [all](Reply x) { all->done(std::move(x)); });
    }
  all->done(std::nullopt);
}

} // namespace touchline::cluster
