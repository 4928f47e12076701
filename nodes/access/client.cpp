#include "touchline/client.hpp"

#include "nodes/access/connect_access.hpp"
#include "nodes/access/league_session.hpp"
#include "nodes/access/local_cluster.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/cluster/peers/program_view.hpp"
#include "nodes/security/password.hpp"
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

struct client::implementation {
  std::unique_ptr<nodes::league_session> session;
};

tl::expected<client, refusal> client::connect(const application& app,
                                              const client_options& options) {
  if (options.timeout.count() <= 0 || options.timeout > std::chrono::hours{24})
    return invalid_client_options("The client's timeout must be between 1 ms and 24 hours.");
  if (options.certificate.empty() != options.key.empty())
    return invalid_client_options("Set both the client's certificate and its key, or neither.");
  if (auto mistake = nodes::install(app))
    return invalid_client_options(std::move(*mistake));
  auto access = connect_to_nodes(options);
  if (!access)
    return tl::unexpected{access.error()};
  auto session
    = nodes::league_session::start(std::move(*access), options.token, cluster::program_origin,
                                   {.deadline_ms = options.timeout.count()});
  if (!session)
    return tl::unexpected{session.error()};
  return client{std::make_unique<implementation>(implementation{std::move(*session)})};
}

client::client(std::unique_ptr<implementation> connected) : implementation_{std::move(connected)} {}

client::client(client&&) noexcept = default;
client& client::operator=(client&&) noexcept = default;
client::~client() = default;

tl::expected<void, refusal> client::exchange(uint32_t number,
                                             const google::protobuf::Message& message,
                                             std::string id, read_consistency level,
                                             google::protobuf::Message& reply) {
  const auto* info = catalogue_data::find(number);
  if (!info || info->descriptor != message.GetDescriptor())
    return tl::unexpected<refusal>{
      {INVALID_ARGUMENT, message.GetTypeName()
                           + " is not in the application's catalogue. Add its file to "
                             "touchline_catalogue()."}};
  constexpr size_t id_bytes = 16;
  if (id.empty())
    id = nodes::random_hex(id_bytes);
  const std::shared_ptr<google::protobuf::Message> copy{message.New()};
  copy->CopyFrom(message);
  const auto answered
    = implementation_->session->ask(id, copy, *info, level == read_consistency::linearizable);
  if (!answered.ok())
    return tl::unexpected<refusal>{{answered.code, answered.text}};
  if (!reply.ParseFromString(answered.body))
    return tl::unexpected<refusal>{
      {DAMAGED, info->name + " was accepted, but its reply is not a valid " + reply.GetTypeName()
                  + ". Check that the entity answers with the type in the message's `reply`."}};
  return {};
}

} // namespace touchline
