#include "nodes/simulation/node_guard.hpp"

#include "nodes/cluster/health/clock_watch.hpp"

#include <chrono>
#include <utility>

namespace touchline::simulated {

node_guard::node_guard(caf::actor_config& config,
                       std::shared_ptr<cluster::node_environment> environment, uint32_t nodes,
                       guarded_node node)
  : event_based_actor{config},
    environment_{std::move(environment)},
    directory_{this, environment_},
    nodes_{nodes},
    node_{std::move(node)},
    leaders_(environment_->partitions) {
  map_.set_version(1);
  map_.set_replicas(nodes);
}

caf::behavior node_guard::make_behavior() {
  set_error_handler([](caf::error&) {});
  tick();
  return {[this](const cluster::news_input& x) { hear(x); },
          [this](const cluster::replica_news& x) {
            learn_leader(x.partition, x.term, consensus::node_of(x.leader));
          },
          [this](cluster::node_tick) { tick(); }};
}

void node_guard::tick() {
  constexpr std::chrono::milliseconds interval{250};
  constexpr int64_t news_interval_ms = 1'000;
  delayed_send(caf::actor{this}, interval, cluster::node_tick{});
  directory_.look_around(map_, [this](uint32_t partition) { return leaders_[partition].node; });
  if (environment_->clock)
    environment_->clock->look(nodes_, *environment_->replicas_of->writer);
  if (environment_->wants_renewal->exchange(false))
    node_.renew();
  auto now = environment_->time->steady_ms();
  if (node_.links)
    node_.links->tick(now);
  if (now - told_ms_ < news_interval_ms)
    return;
  told_ms_ = now;
  for (uint32_t node = 1; node <= nodes_; ++node)
    tell(node);
}

void node_guard::tell(uint32_t node) const {
  if (node == environment_->self.id())
    return;
  cluster::News news;
  directory_.introduce(news);
  if (node_.links)
    node_.links->map().introduce(news);
  if (environment_->clock)
    environment_->clock->introduce(news);
  for (uint32_t i = 0; i < leaders_.size(); ++i)
    if (leaders_[i].node != 0) {
      auto* leader = news.add_leader();
      leader->set_partition(i);
      leader->set_term(leaders_[i].term);
      leader->set_node(leaders_[i].node);
    }
  node_.tell(node, news);
}

void node_guard::hear(const cluster::news_input& x) {
  if (directory_.hear(x.who, x.news, true))
    node_.stand_apart();
  if (environment_->clock)
    environment_->clock->hear(x.who.node, x.news, nodes_);
  if (node_.links)
    node_.links->map().hear(x.who.node, x.news, environment_->time->steady_ms());
  for (auto& leader : x.news.leader())
    learn_leader(leader.partition(), leader.term(), leader.node());
  // Whoever has just started wants to know who is there.
  if (directory_.why_apart().empty() && node_.meet(x.news.life()))
    tell(x.who.node);
}

void node_guard::learn_leader(uint32_t partition, uint64_t term, uint32_t node) {
  if (node != 0 && term >= leaders_[partition].term)
    leaders_[partition] = {term, node};
}

} // namespace touchline::simulated
