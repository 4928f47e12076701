#include "nodes/cluster/membership/node_actor.hpp"

#include "actors/runtime/local_messages.hpp"
#include "nodes/cluster/admin/operator_desk.hpp"
#include "nodes/cluster/admin/store_reader.hpp"

#include <utility>

namespace touchline::cluster {

node_actor::node_actor(caf::actor_config& config, std::shared_ptr<node_environment> environment)
  : event_based_actor{config},
    environment_{std::move(environment)},
    directory_{this, environment_},
    former_peers_{environment_->peer_files, environment_->cluster, environment_->founders},
    purge_{environment_},
    leaders_(environment_->partitions),
    watch_{environment_->certificates},
    handlers_{environment_->guard} {
  // Before `spawn` returns: the caller may open connections at once.
  environment_->connections->owner = caf::actor{this};
}

caf::behavior node_actor::make_behavior() {
  environment_->replicas_of->tell
    = [self = caf::actor_cast<caf::weak_actor_ptr>(ctrl())](const replica_news& x) {
        if (auto node = self.lock())
          caf::anon_send(caf::actor_cast<caf::actor>(node), x);
      };
  set_error_handler([](caf::error&) {});
  set_default_handler([this](caf::message& content) -> caf::skippable_result {
    refuse(content);
    return caf::delegated<caf::message>{};
  });
  for (uint32_t i = 0; i < environment_->partitions; ++i)
    route(i);
  desk_ = spawn<operator_desk, caf::detached>(environment_, caf::actor{this});
  gateway_desk_ = spawn<operator_desk, caf::detached>(environment_, caf::actor{this});
  const auto spawn_reader = [this](const caf::actor& background) {
    return spawn<store_reader, caf::detached>(environment_->connections, environment_->replicas,
                                              *environment_->store, environment_->partitions,
                                              environment_->runtime->time(), background);
  };
  background_reader_ = spawn_reader({});
  reader_ = spawn_reader(background_reader_);
  actors::watch(gateway_desk_, "gateway request handler", environment_->failure);
  actors::watch(background_reader_, "background store reader", environment_->failure);
  actors::watch(desk_, "operator request handler", environment_->failure);
  actors::watch(reader_, "store reader", environment_->failure);
  start_stored_replicas();
  read_map();
  tick();
  return {[this](const wire_hello& x) { return greet(x); },
          [this](relay_input& x) { return relay(x); },
          [this](const peer_up& x) { peer_came(x); },
          [this](const peer_down& x) { peer_went(x); },
          [this](const news_input& x) { take_news(x); },
          [this](const replica_news& x) { replica_said(x); },
          [this](missing_replica x) {
            if (x.partition < environment_->partitions && !environment_->replicas->at(x.partition)
                && environment_->self.hosts())
              start_replica(x.partition);
          },
          [this](const serve_request& x) { return serve(x); },
          [this](const peer_request& x) { return gateways_.serve(x.body, map_); },
          [this](drain_leadership) { return drain(); },
          [this](map_query) { return map_; },
          [this](node_tick) { tick(); }};
}

void node_actor::on_exit() {
  for (auto& [partition, replica] : environment_->replicas->all()) {
    send_exit(replica, caf::exit_reason::user_shutdown);
    environment_->replicas->set(partition, nullptr);
  }
  for (auto& peer : peers_) {
    environment_->peers->set(peer.who.node, nullptr);
    send_exit(peer.connection, caf::exit_reason::user_shutdown);
  }
  peers_.clear();
  environment_->gateway->set_peers({});
  relay_calls_.cancel_all();
  for (auto* helper : {&desk_, &gateway_desk_, &reader_, &background_reader_}) {
    send_exit(*helper, caf::exit_reason::user_shutdown);
    *helper = nullptr;
  }
  environment_->connections->owner = nullptr;
  environment_->connect_to = nullptr;
  // The routes hold this actor.
  for (uint32_t i = 0; i < environment_->partitions; ++i)
    environment_->runtime->routes().set_elsewhere(i, nullptr);
}

void node_actor::tick() {
  delayed_send(caf::actor{this}, std::chrono::milliseconds{environment_->tick_ms}, node_tick{});
  watch_handlers();
  if (environment_->at_tick)
    environment_->at_tick(now_ms());
  if (!founding_) {
    read_map();
    if (map_.version() == 0)
      found_cluster();
    else
      join();
  }
  keep_schema();
  balance_load();
  answer_wishes();
  settle_rivalries();
  watch_links();
  watch_pins();
  tell_gateway_of_peers();
  if (directory_.compare_content(map_.replicas()))
    stand_apart();
  directory_.look_around(map_, [this](uint32_t partition) { return leaders_[partition].node; });
  dissolve_superfluous();
  end_when_removed();
  watch_purge();
  watch();
  if (environment_->readiness)
    environment_->readiness->set(check_readiness());
  spread_news(std::exchange(leaders_changed_, false));
}

} // namespace touchline::cluster
