// node_actor: accepts or rejects peers, and keeps one connection to each node.
#include "nodes/cluster/membership/node_actor.hpp"

#include "messages/runtime/revision.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/application_name.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/cluster/peers/shown_certificate.hpp"
#include "nodes/cluster/peers/wire_version.hpp"
#include "text/program_name.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace touchline::cluster {

namespace {

/// Why a peer of this application is rejected; empty if it is not. The peer logs the text too.
std::string wrong_application(const std::string& application) {
  if (!nodes::check_application_name(application, {}))
    return {};
  return "it belongs to the application \"" + excerpt(application)
         + "\", but this node belongs to \"" + program_name() + "\"; correct the address";
}

} // namespace

/// What is wrong with somebody who introduces himself; empty when nothing is.
std::string node_actor::why_not(uint32_t protocol, const peer_identity& x) const {
  if (protocol < protocol_version)
    return "it uses protocol version " + std::to_string(protocol) + ", but this node uses version "
           + std::to_string(protocol_version) + "; upgrade it";
  if (!x.cluster.empty() && x.cluster != environment_->cluster)
    return "it belongs to the cluster " + x.cluster + ", but this node belongs to "
           + environment_->cluster + "; correct cluster.name or the address";
  if (x.node == environment_->self.id())
    return "this node also has the id " + std::to_string(x.node)
           + "; give one of the two a different id";
  if (is_of_other_cluster(x.birth))
    return "it belongs to a different cluster with the same name, created at another time; one of "
           "the two nodes has the wrong data directory";
  if (x.node != 0 && revision_of_version(x.version) < required_revision(map_))
    return "it runs version " + x.version + ", but the cluster has finished upgrading; install "
           + environment_->self.version() + " on it";
  // Until it has the map, the node only guesses the number of partitions, which a program needs.
  if (map_.version() == 0 && environment_->adopt_partitions)
    return x.node == 0 ? "this node has not joined its cluster yet; try again later" : "";
  if (x.partitions != 0 && x.partitions != environment_->partitions)
    return "it has " + std::to_string(x.partitions) + " partitions, but this node has "
           + std::to_string(environment_->partitions)
           + "; set touchline.partitions to the same value on both";
  return {};
}

bool node_actor::is_of_other_cluster(uint64_t birth) const {
  return birth != 0 && map_.birth() != 0 && birth != map_.birth();
}

void node_actor::note_rejection(const peer_identity& who) {
  if (who.node != 0 && who.cluster == environment_->cluster && is_of_other_cluster(who.birth))
    split_.note_other_cluster(who.node, now_ms());
}

caf::result<wire_welcome> node_actor::greet(const wire_hello& x) {
  // A promise takes the sender with it.
  auto caller = current_sender();
  // It called while this node was stalled, and has gone since.
  if (caller && caller->get()->getf(is_terminated_flag))
    return caf::delegated<wire_welcome>{};
  if (x.node == 0 || !caller || !uses_certificates(home_system()))
    return welcome(x, {});
  auto promise = make_response_promise();
  ask_certificate(this, caller->node(), [=, this](auto& shown) mutable {
    promise.deliver(welcome(x, wrong_certificate(x.cluster, x.node, host_of(x.node), shown)));
  });
  return promise;
}

/// Where a node is found, by the map or the configuration; empty when neither has it.
std::string node_actor::host_of(uint32_t node) const {
  if (auto* known = find_node(map_, node))
    return known->host();
  if (const auto& pattern = environment_->pattern)
    return pattern->host_of(node);
  auto at = std::ranges::find(environment_->founder_addresses, node, &node_address::node);
  return at == environment_->founder_addresses.end() ? std::string{} : at->host;
}

wire_welcome node_actor::welcome(const wire_hello& x, const std::string& wrong, uint32_t via) {
  wire_welcome out;
  out.version = own_wire_version();
  out.cluster = environment_->cluster;
  out.node = environment_->self.id();
  out.incarnation = environment_->self.incarnation();
  out.partitions = map_.version() > 0 || x.node == 0 ? environment_->partitions : 0;
  out.birth = map_.birth();
  const auto [version, application] = parse_wire_version(x.version);
  const peer_identity who{x.cluster, x.node, x.incarnation, version, x.partitions, x.birth, via};
  out.refused = wrong.empty() ? wrong_application(application) : wrong;
  // Only a trusted node of this application can be a sign of a split cluster.
  if (out.refused.empty()) {
    out.refused = why_not(x.protocol, who);
    note_rejection(who);
  }
  if (!out.refused.empty())
    spdlog::warn("{} was rejected: {}", who.name(), out.refused);
  // Without a connection it is a program that only wants to know who is there.
  else if (x.connection)
    out.connection = spawn<peer_actor>(
      std::shared_ptr<const peer_environment>{environment_->connections}, who, x.connection);
  return out;
}

void node_actor::peer_came(const peer_up& x) {
  if (auto wrong = why_not(protocol_version, x.who); !wrong.empty()) {
    spdlog::warn("{} was rejected: {}", x.who.name(), wrong);
    note_rejection(x.who);
    send_exit(x.connection, caf::exit_reason::user_shutdown);
    return;
  }
  split_.note_connected(x.who.node);
  known_peer peer{x.who, x.connection};
  peer.in_cluster = x.who.birth != 0;
  peer.since_ms = now_ms();
  peer.waits = x.who.node != 0 && std::ranges::any_of(peers_, [&](auto& other) {
                 return other.who.node == x.who.node;
               });
  peers_.push_back(peer);
  relay_calls_.finish(x.who.node, x.connection);
  if (!peer.waits)
    let_in(x.connection);
  send(x.connection, news_output{news_for(peer).SerializeAsString()});
  if (map_.version() == 0)
    found_cluster();
}

/// One connection for each node: this one replaces what the other end has given up.
void node_actor::let_in(const caf::actor& connection) {
  auto peer = std::ranges::find(peers_, connection, &known_peer::connection);
  const auto who = peer->who;
  peer->waits = false;
  if (who.node != 0) {
    std::erase_if(peers_, [&](auto& other) {
      auto is_older = other.who.node == who.node && other.connection != connection;
      if (is_older)
        send_exit(other.connection, caf::exit_reason::user_shutdown);
      return is_older;
    });
    // The other end has noticed the broken link first.
    if (who.via != 0 && links_.is_direct(who.node))
      spdlog::warn("lost the connection to {}: that node has given it up", who.name());
    environment_->peers->set(who.node, connection, who.via != 0);
    links_.connected(who.node, who.via);
    leaders_changed_ = true;
    admit_replicas_of(*std::ranges::find(peers_, connection, &known_peer::connection));
    spdlog::info("connected to {}{}", who.name(),
                 who.via == 0 ? "" : " through node " + std::to_string(who.via));
  }
  for (uint32_t i = 0; i < environment_->partitions; ++i)
    route(i);
}

/// A node that starts again may be back before its end was noticed. Later than that, two processes
/// claim to be the same node.
void node_actor::settle_rivalries() {
  constexpr int64_t patience_ms = 4'000;
  for (auto& peer : peers_) {
    if (!peer.waits)
      continue;
    auto rival = std::ranges::find_if(
      peers_, [&](auto& other) { return !other.waits && other.who.node == peer.who.node; });
    auto is_same = rival != peers_.end() && peer.is_known && peer.mark == rival->mark;
    if (rival == peers_.end() || is_same) {
      // It changes the list.
      let_in(caf::actor{peer.connection});
      return settle_rivalries();
    }
    if (now_ms() - peer.since_ms > patience_ms) {
      News warning;
      warning.set_has_twin(true);
      warning.set_map_version(map_.version());
      send(rival->connection, news_output{warning.SerializeAsString()});
      turn_away(peer, "node " + std::to_string(peer.who.node)
                        + " is already running in another process, with this data directory or a "
                          "copy of it; stop one of the two");
    }
  }
}

void node_actor::turn_away(known_peer& peer, const std::string& why) {
  News news;
  news.set_turned_away(why);
  spdlog::error("{} was rejected: {}", peer.who.name(), news.turned_away());
  send(peer.connection, news_output{news.SerializeAsString()});
  peer.since_ms = now_ms();
  // After the news.
  constexpr std::chrono::milliseconds grace{200};
  run_delayed(grace, [this, connection = peer.connection] {
    send_exit(connection, caf::exit_reason::user_shutdown);
  });
}

void node_actor::peer_went(const peer_down& x) {
  auto at = std::ranges::find_if(
    peers_, [&](auto& peer) { return peer.connection.address() == x.connection; });
  if (at == peers_.end())
    return note_rejection(x.who);
  const auto waited = at->waits;
  peers_.erase(at);
  if (x.who.node == 0 || waited)
    return;
  // The link has returned, and the other end has changed over first.
  if (const auto direct = std::ranges::find_if(
        peers_, [&](auto& peer) { return peer.who.node == x.who.node && peer.who.via == 0; });
      x.who.via != 0 && direct != peers_.end())
    return let_in(caf::actor{direct->connection});
  spdlog::warn("lost the connection to {}: {}", x.who.name(), x.why);
  links_.lost(x.who.node, now_ms());
  leaders_changed_ = true;
  if (x.is_stalled)
    watch_.note_stalled(x.who.node);
  environment_->peers->set(x.who.node, nullptr);
  for (auto& [partition, replica] : environment_->replicas->all())
    send(replica, peer_lost{x.who.node});
  for (uint32_t i = 0; i < environment_->partitions; ++i)
    route(i);
  settle_rivalries();
}

/// Both have told how far they know each other, and nothing is wrong with this one.
void node_actor::admit_replicas_of(const known_peer& peer) {
  if (peer.is_known && !peer.waits && directory_.why_apart().empty())
    send(peer.connection, admit_replicas{});
}

} // namespace touchline::cluster
