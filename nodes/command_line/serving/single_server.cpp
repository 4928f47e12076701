#include "nodes/command_line/serving/single_server.hpp"

#include "nodes/access/embedded_access.hpp"
#include "nodes/cluster/admin/gateway_link.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/command_line/serving/key_wait.hpp"
#include "nodes/command_line/serving/node_tasks.hpp"
#include "nodes/front/front.hpp"
#include "nodes/front/views/view_place.hpp"
#include "nodes/telemetry/log_exporter.hpp"
#include "nodes/telemetry/span_exporter.hpp"
#include "text/program_name.hpp"

#include <spdlog/spdlog.h>

#include <iostream>
#include <memory>

namespace touchline::nodes {

namespace {

struct single_gateway final : companion {
  bool serves() const override { return true; }
  void reload() override { http->reload(); }
  void drain() override {
    if (!http->drain())
      spdlog::warn("exiting before some clients have received their responses");
  }

  std::unique_ptr<front::front> http;
};

tl::expected<std::unique_ptr<front::front>, refusal> start_single_gateway(
  embedded_access& access, const configuration& config, const front::front_configuration& served) {
  const auto key = access.key();
  if (!key)
    return tl::unexpected{key.error()};
  auto& node = access.node().host();
  node.gateway().expect();
  return front::front::start(
    access, *key, served,
    {.traces = {node.spans(), config.tracing.ratio},
     .jobs = &node.jobs(),
     .time = &node.runtime().time(),
     .views = std::make_shared<nodes::view_place>(node.runtime().store(), node.store_options()),
     .link = &node.gateway()});
}

void warn_of_unfinished_upgrade(const actors::router& routes, const configuration& config) {
  if (!routes.uses_archive())
    spdlog::warn("this data directory keeps the previous store format, so records are not archived "
                 "and nothing can be deleted; once you no longer need to roll back, run \"{} "
                 "upgrade finish --data-dir {}\"",
                 program_name(), config.data_directory.string());
  else if (const auto features = cluster::features_awaiting_upgrade(routes.revisions()))
    spdlog::warn("the {} are not enabled yet; once you no longer need to roll "
                 "back, run \"{} upgrade finish --data-dir {}\"",
                 *features, program_name(), config.data_directory.string());
}

} // namespace

void serve_single(const configuration& config, const single_server_settings& settings,
                  server_host& host) {
  const log_exporter logs{config.tracing, config.node};
  auto with_keys = config;
  if (!wait_for_key_commands(with_keys.encryption, host))
    return;
  const auto access = embedded_access::start(with_keys, true);
  if (!access)
    return host.on_failure(access.error());
  single_gateway gateway;
  const auto& served = settings.gateway;
  if (served) {
    auto started = start_single_gateway(**access, config, *served);
    if (!started)
      return host.on_failure(started.error());
    gateway.http = std::move(*started);
  }
  auto& node = (*access)->node().host();
  std::optional<node_tasks> tasks{std::in_place, node, config, 0, settings.backups};
  if (served)
    spdlog::info("serving http{}://{}", served->server.certificate.empty() ? "" : "s",
                 to_string(served->server.listen));
  warn_of_unfinished_upgrade((*access)->routes(), config);
  if (const auto first = served ? gateway.http->first_steps() : std::nullopt)
    std::cerr << *first << std::endl;
  if (host.watch({node, served ? &gateway : nullptr, config, 0}, logs) != server_end::stop)
    return;
  spdlog::info("shutting down after the requests in progress");
  tasks.reset();
  if (served)
    gateway.drain();
}

} // namespace touchline::nodes
