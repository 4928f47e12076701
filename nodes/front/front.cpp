#include "nodes/front/front.hpp"

#include "nodes/telemetry/process_limits.hpp"
#include "nodes/telemetry/program_version.hpp"

#include <caf/scheduler/abstract_coordinator.hpp>
#include <spdlog/spdlog.h>

#include <thread>

namespace touchline::front {

namespace {

/// Clients must not take the files that the process needs for everything else.
server_options within_limits(server_options out) {
  auto files = nodes::raise_process_limits().files;
  auto connections = nodes::connections_within(files, out.limits.connections);
  if (connections < out.limits.connections)
    spdlog::warn(
      "the open file limit is {}, so the HTTP gateway accepts only {} connections instead of {}; "
      "raise the limit (ulimit -n, LimitNOFILE) or lower front.limits.connections",
      files, connections, out.limits.connections);
  out.limits.connections = connections;
  return out;
}

} // namespace

tl::expected<std::unique_ptr<front>, refusal> front::start(nodes::league_access& league,
                                                           const nodes::identity_key& key,
                                                           const front_configuration& config,
                                                           const front_surroundings& around) {
  if (auto why = check_exposure(config))
    return tl::unexpected<refusal>{{INVALID_ARGUMENT, *why}};
  std::unique_ptr<front> out{new front{config}};
  league.stop_waiting_when([closing = out->closing_] { return closing->load(); });
  out->service_
    = std::make_unique<front_service>(league, key, config, nodes::program_version(), around);
  if (auto why = out->service_->check_routes())
    return tl::unexpected<refusal>{{INVALID_ARGUMENT, *why}};
  out->service_->watch([&server = out->counted_] {
    auto* found = server.load();
    return found ? found->statistics() : server_statistics{};
  });
  auto options = within_limits(config.server);
  if (options.threads == 0)
    options.threads = (around.node ? *around.node : league.system()).scheduler().num_workers();
  options.upload_limit = std::bind_front(&front_service::upload_limit, out->service_.get());
  options.share_of = std::bind_front(&front_service::share_of, out->service_.get());
  auto server = http_server::start(
    options, [service = out->service_.get()](http_request request, reply_function reply) {
      service->handle(std::move(request), std::move(reply));
    });
  if (!server)
    return tl::unexpected{server.error()};
  out->server_ = std::move(*server);
  out->counted_ = out->server_.get();
  options.listen.port = out->port();
  out->service_->start_actor((options.certificate.empty() ? "http://" : "https://")
                             + to_string(options.listen));
  return out;
}

front::~front() {
  *closing_ = true;
  if (server_)
    server_->stop();
  // What is under way is answered into the server, which must be there.
  service_.reset();
}

std::optional<std::string> front::first_steps(const std::string& host) {
  auto code = service_->first_code();
  return code ? std::optional{first_account_sentence(config_, *code, host)} : std::nullopt;
}

bool front::drain() {
  service_->begin_drain();
  std::this_thread::sleep_for(std::chrono::milliseconds{config_.unready_ms});
  service_->end_streams();
  return server_->drain(config_.drain_ms);
}

void front::reload() {
  if (auto done = server_->reload_certificate(); !done)
    spdlog::error("{} The previous certificate stays in use.", done.error().text);
}

} // namespace touchline::front
