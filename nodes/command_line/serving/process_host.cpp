#include "nodes/command_line/serving/process_host.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/access/common_options.hpp"
#include "nodes/cluster/cluster_node.hpp"
#include "nodes/configuration/log_settings.hpp"
#include "nodes/configuration/program_extension.hpp"

#include <spdlog/spdlog.h>

#include <csignal>

namespace touchline::nodes {

namespace {

/// A service is ready when its gateway serves, or after this time. Without a majority the gateway
/// never serves, and the other nodes may only be started once this one is ready.
constexpr int64_t front_patience_ms = 5'000;

} // namespace

process_host::process_host(const configuration& config, uint32_t id)
  : signals_{[this] { reload(); }} {
  // Writing to a closed connection, or beyond the file size limit, must fail with an error.
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGXFSZ, SIG_IGN);
  observer_ = extension<program_extension>().observe_server(config, id);
}

void process_host::reload() const {
  if (server_)
    server_->reload();
  else if (auto wrong = reopen_log(); !wrong.empty())
    spdlog::error("{}", wrong);
}

void process_host::on_delay(const refusal& why) {
  // Otherwise `systemctl start`, and with it a package upgrade, would wait as long.
  manager_.look(true, true);
  if (observer_)
    observer_->on_delay(why);
}

void process_host::on_failure(const refusal& why) {
  fail(why.text);
  outcome_ = why.code;
  if (observer_)
    observer_->on_failure(why);
}

void process_host::on_start(const running_server& server) {
  server_ = &server;
  if (observer_)
    observer_->on_start(server.node);
  started_ms_ = actors::system_clock().steady_ms();
}

void process_host::on_poll(const running_server& server) {
  manager_.look(!server.gateway || server.gateway->serves()
                  || actors::system_clock().steady_ms() > started_ms_ + front_patience_ms,
                !server.node.is_stalled());
}

void process_host::on_end(server_end why) {
  server_ = nullptr;
  if (observer_)
    observer_->on_end();
  if (why == server_end::stop)
    manager_.stopping();
}

} // namespace touchline::nodes
