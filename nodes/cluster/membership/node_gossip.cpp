// node_actor: exchanges leaders, maps and health with its peers.
#include "nodes/cluster/membership/node_actor.hpp"

#include "nodes/cluster/health/clock_watch.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/views/view_slots.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace touchline::cluster {

void node_actor::take_news(const news_input& x) {
  auto from = caf::actor_cast<caf::actor_addr>(current_sender());
  auto peer = std::ranges::find_if(peers_, [&](auto& y) { return y.connection.address() == from; });
  if (x.who.node == 0 || peer == peers_.end())
    return;
  if (directory_.hear(x.who, x.news, !peer->waits))
    stand_apart();
  if (!x.news.turned_away().empty())
    split_.note_duplicate(now_ms());
  if (x.news.has_twin() || !x.news.turned_away().empty())
    return;
  // The first gossip of a connection may be empty.
  if (x.news.time_ms() != 0)
    peer->runtime_revision = runtime_revision_of(x.news);
  if (peer->runtime_revision != 0 && peer->runtime_revision < map_.runtime_revision())
    return turn_away(*peer, "it was built with an older Touchline release, but the cluster has "
                            "finished upgrading; install the new build on it");
  handlers_.hear(x.news);
  if (x.news.time_ms() != 0)
    peer->gateway_build = x.news.gateway_build();
  peer->map_version = x.news.map_version();
  peer->in_cluster = peer->in_cluster || x.news.map_version() > 0;
  // The peer may have missed the gossip that was sent during the handshake.
  if (const auto mark = x.news.life().mark(); std::exchange(peer->mark, mark) != mark)
    send(peer->connection, news_output{news_for(*peer).SerializeAsString()});
  environment_->peers->set_leaving(x.who.node, x.news.leaving());
  // What comes late makes a clock look slow, and never fast.
  peer->ahead_ms
    = environment_->clock->hear(x.who.node, x.news, static_cast<size_t>(map_.node_size()));
  peer->write_ms = x.news.write_ms();
  peer->leaderless.assign(x.news.leaderless().begin(), x.news.leaderless().end());
  if (!std::exchange(peer->is_known, true))
    admit_replicas_of(*peer);
  settle_rivalries();
  if (environment_->peers->at(x.who.node) == from)
    links_.hear(x.who.node, x.news, now_ms());
  if (x.news.has_load() && !peer->waits)
    loads_.hear(x.who.node, x.news.load());
  if (x.news.has_map())
    take_map(x.news.map());
  for (auto& leader : x.news.leader())
    learn_leader(leader.partition(), leader.term(), leader.node());
}

News node_actor::news_for(const known_peer& peer) const {
  News news;
  news.set_map_version(map_.version());
  news.set_runtime_revision(environment_->self.runtime_revision());
  news.set_leaving(environment_->peers->leaving(environment_->self.id()));
  for (uint32_t i = 0; i < leaders_.size(); ++i)
    if (leaders_[i].node != 0) {
      auto* leader = news.add_leader();
      leader->set_partition(i);
      leader->set_term(leaders_[i].term);
      leader->set_node(leaders_[i].node);
    }
  if (peer.who.node != 0) {
    if (environment_->gateway->is_expected())
      news.set_gateway_build(nodes::view_build());
    directory_.introduce(news);
    handlers_.introduce(news);
    if (environment_->balance_threshold && peer.who.node == leaders_[0].node)
      *news.mutable_load() = report_load();
  }
  for (uint32_t i = 0; i < environment_->partitions; ++i)
    if (!is_led(i))
      news.add_leaderless(i);
  links_.introduce(news);
  environment_->clock->introduce(news);
  news.set_write_ms(watch_.write_ms());
  if (peer.map_version < map_.version())
    *news.mutable_map() = map_;
  if (peer.who.node == 0 && news.has_map()) {
    news.mutable_map()->clear_identity_key();
    news.mutable_map()->clear_schema();
  }
  return news;
}

void node_actor::spread_news(bool everything) {
  auto now = now_ms();
  for (auto& peer : peers_) {
    if (!everything && now - peer.told_ms < news_interval_ms)
      continue;
    peer.told_ms = now;
    send(peer.connection, news_output{news_for(peer).SerializeAsString()});
  }
}

void node_actor::tell_gateway_of_peers() const {
  // A node that has just started can gossip before it has set up its gateway.
  constexpr int64_t start_ms = 3 * news_interval_ms;
  if (environment_->alone)
    return;
  std::map<uint32_t, gateway_peer> all;
  for (const auto& node : map_.node())
    all[node.id()] = {node.id()};
  for (const auto& x : peers_)
    if (x.who.node != 0 && !x.waits) {
      auto& peer = all[x.who.node] = {x.who.node, {}, x.connection};
      if (x.gateway_build != 0 || now_ms() - x.since_ms > start_ms)
        peer.build = x.gateway_build;
    }
  all.erase(environment_->self.id());
  environment_->gateway->set_peers(all | std::views::values | std::ranges::to<std::vector>());
}

} // namespace touchline::cluster
