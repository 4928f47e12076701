#include "nodes/command_line/serving/server_host.hpp"

#include "nodes/cluster/cluster_node.hpp"
#include "nodes/configuration/log_settings.hpp"
#include "nodes/security/certificate_check.hpp"
#include "nodes/telemetry/log_exporter.hpp"

#include <spdlog/spdlog.h>

namespace touchline::nodes {

void running_server::reload() const {
  if (auto wrong = reopen_log(); !wrong.empty())
    spdlog::error("{}", wrong);
  // Connections between nodes read their certificates whenever one is made.
  if (id != 0)
    if (const auto& tls = config.cluster->tls)
      for (auto& found :
           check_certificate({tls->ca, tls->certificate_of(id), tls->key_of(id)}, node_name(id),
                             config.cluster->name, config.cluster->find(id)->host))
        spdlog::warn("{}", found.text);
  if (gateway)
    gateway->reload();
  spdlog::info("reopened the log file and reloaded the certificate{}", id == 0 ? "" : "s");
}

server_end server_host::watch(const running_server& server, const log_exporter& logs) {
  constexpr int step_ms = 200;
  const auto end = [this](server_end why) {
    on_end(why);
    return why;
  };
  on_start(server);
  while (!wait_for_stop(step_ms)) {
    logs.show_metrics(server.node.system());
    if (auto why = server.node.failure()) {
      on_failure(*why);
      return end(server_end::failure);
    }
    if (server.id != 0 && server.node.wants_renewal())
      return end(server_end::restart_empty);
    if (server.id != 0 && server.node.wants_restart())
      return end(server_end::restart);
    on_poll(server);
  }
  return end(server_end::stop);
}

} // namespace touchline::nodes
