#include "server/shared/effects/effect_host.hpp"

#include "nodes/command_line/serving/background_tasks.hpp"
#include "touchline/effect.hpp"

namespace touchline::server {

std::unique_ptr<entity_client> effect_host::client() const {
  return std::make_unique<actors::client>(
    node_->system, node_->runtime.routes(), node_->runtime.time(),
    actors::client_options{.deadline_ms
                           = std::chrono::milliseconds{effect_message_timeout}.count()});
}

tl::expected<std::shared_ptr<entity_access>, refusal> effect_host::connect(
  std::function<bool()> stop) const {
  return node_->connect(std::move(stop));
}

clock_reading effect_host::time() const {
  return node_->runtime.time().read();
}

tl::expected<signing_key, refusal> effect_host::key() const {
  if (const auto known = node_->key())
    return static_cast<const signing_key&>(*known);
  return try_again("This node has not received the cluster's signing key yet.");
}

} // namespace touchline::server
