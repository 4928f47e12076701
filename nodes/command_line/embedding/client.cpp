#include "touchline/client.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/league_session.hpp"
#include "nodes/access/local_cluster.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/cluster/peers/program_view.hpp"
#include "nodes/command_line/embedding/blocked_signals.hpp"
#include "nodes/command_line/embedding/client_core.hpp"
#include "nodes/security/readable_file.hpp"

namespace touchline {

namespace {

tl::unexpected<refusal> invalid_client_options(std::string text) {
  return tl::unexpected<refusal>{{INVALID_ARGUMENT, std::move(text)}};
}

tl::expected<nodes::connection, refusal> find_nodes(const nodes::configuration& config,
                                                    const client_options& options) {
  if (!config.cluster) {
    if (auto local = nodes::find_door(config))
      return std::move(*local);
    return tl::unexpected<refusal>{{UNAVAILABLE, "No server is running on the data directory "
                                                   + config.data_directory.string()
                                                   + ". Start it first."}};
  }
  const auto& tls = config.cluster->tls;
  if (!tls || options.certificate.empty())
    if (auto local = nodes::find_local_cluster(config))
      return std::move(*local);
  nodes::connection out;
  for (const auto& node : config.cluster->nodes)
    out.nodes.push_back({node.host, node.port});
  if (!tls)
    return out;
  if (options.certificate.empty())
    return invalid_client_options("The cluster uses TLS. Set the client's certificate and key.");
  out.tls = {tls->ca, options.certificate, options.key};
  return out;
}

tl::expected<std::unique_ptr<nodes::cluster_access>, refusal> connect_to_nodes(
  const client_options& options) {
  const auto config = nodes::read_configuration(options.config);
  if (!config)
    return invalid_client_options(config.error());
  const auto where = find_nodes(*config, options);
  if (!where)
    return tl::unexpected{where.error()};
  if (!where->tls.empty())
    for (const auto& file : {where->tls.ca, where->tls.certificate, where->tls.key})
      if (auto why = nodes::why_unreadable(file))
        return invalid_client_options(*why + '.');
  auto access = nodes::connect_access(*where, *config);
  if (access && options.token.empty())
    if (auto done = nodes::act_without_token(**access, *where); !done)
      return tl::unexpected{done.error()};
  return access;
}

} // namespace

tl::expected<client, refusal> client::connect(const application& app,
                                              const client_options& options) {
  if (auto wrong = detail::check_client_limits(options.timeout, options.max_in_flight))
    return tl::unexpected{std::move(*wrong)};
  if (options.certificate.empty() != options.key.empty())
    return invalid_client_options("Set both the client's certificate and its key, or neither.");
  if (auto mistake = nodes::install(app))
    return invalid_client_options(std::move(*mistake));
  const nodes::blocked_signals blocked;
  auto access = connect_to_nodes(options);
  if (!access)
    return tl::unexpected{access.error()};
  auto session
    = nodes::league_session::start(std::move(*access), options.token, cluster::program_origin,
                                   {.deadline_ms = options.timeout.count()});
  if (!session)
    return tl::unexpected{session.error()};
  return client{std::make_shared<detail::client_core>(options.timeout, options.max_in_flight,
                                                      std::move(*session))};
}

client::client(std::shared_ptr<detail::client_core> core) : core_{std::move(core)} {}

client::client(client&&) noexcept = default;

client& client::operator=(client&& other) noexcept {
  if (core_ && this != &other)
    core_->close();
  core_ = std::move(other.core_);
  return *this;
}

client::~client() {
  // The last callbacks may still use this object.
  if (core_)
    core_->close();
}

size_t client::in_flight() const noexcept {
  return core_->in_flight();
}

tl::expected<void, refusal> client::submit(const google::protobuf::Message& message,
                                           detail::client_request request) {
  return core_->submit(message, std::move(request));
}

} // namespace touchline
