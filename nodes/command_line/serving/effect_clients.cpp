#include "nodes/command_line/serving/effect_clients.hpp"

#include "actors/runtime/effects/effect_executor.hpp"

#include <mutex>
#include <shared_mutex>
#include <utility>

namespace touchline::nodes {

struct effect_clients::shared_node {
  std::shared_mutex mutex;
  /// Both are null once the node has stopped its effects.
  caf::actor_system* system = nullptr;
  actors::runtime* runtime = nullptr;
};

class effect_clients::attempt_client final : public entity_client {
public:
  attempt_client(std::shared_ptr<shared_node> node, std::stop_token stop)
    : node_{std::move(node)},
      stop_{std::move(stop)} {}

  tl::expected<std::string, refusal> round_trip(
    std::string id, uint32_t number,
    std::shared_ptr<const google::protobuf::Message> body) override {
    if (stop_.stop_requested())
      return tl::unexpected{actors::attempt_stopped()};
    const std::shared_lock lock{node_->mutex};
    if (!node_->runtime)
      return tl::unexpected{actors::attempt_stopped()};
    actors::client sender{*node_->system, node_->runtime->routes(), node_->runtime->time()};
    sender.stop_asking_on([this] {
      return stop_.stop_requested() ? std::optional{actors::attempt_stopped()} : std::nullopt;
    });
    return sender.round_trip(std::move(id), number, std::move(body));
  }

private:
  std::shared_ptr<shared_node> node_;
  std::stop_token stop_;
};

effect_clients::effect_clients(const task_host& host) : node_{std::make_shared<shared_node>()} {
  node_->system = &host.system;
  node_->runtime = &host.runtime;
}

effect_clients::~effect_clients() {
  const std::lock_guard lock{node_->mutex};
  node_->system = nullptr;
  node_->runtime = nullptr;
}

std::shared_ptr<entity_client> effect_clients::make(std::stop_token stop) const {
  return std::make_shared<attempt_client>(node_, std::move(stop));
}

} // namespace touchline::nodes
