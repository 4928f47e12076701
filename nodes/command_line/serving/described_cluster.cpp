#include "nodes/command_line/serving/described_cluster.hpp"

#include "nodes/command_line/setup/config_check.hpp"
#include "nodes/command_line/setup/file_check.hpp"
#include "nodes/configuration/effect_settings.hpp"
#include "nodes/front/front_role.hpp"
#include "text/program_name.hpp"

#include <algorithm>
#include <utility>

namespace touchline::nodes {

namespace {

/// The node that `touchline.node` names; 0 when the cluster has no such node.
uint32_t own_node(const configuration& config) {
  auto own = std::ranges::find(config.cluster->nodes, config.node, &node_configuration::name);
  return own == config.cluster->nodes.end() ? 0 : own->id;
}

/// Puts the file's own node in the place of a 0, and refuses nodes that the cluster does not have.
void find_nodes(settings_file& file, const configuration& config, std::vector<uint32_t>& nodes) {
  for (auto& id : nodes) {
    if (const auto& peers = config.cluster->peers; id == 0 && peers && peers->own_id == 0)
      file.refuse_sentence("touchline.node",
                           "The node's id is unknown. Give this machine a host name that matches "
                           "cluster.peers.host, or set touchline.node to a name such as node-2.");
    if (id == 0)
      id = own_node(config);
    if (id == 0)
      file.refuse_sentence(
        "touchline.node",
        "touchline.node is " + config.node
          + ", which is not in cluster.nodes. Use --id to choose the node to run.");
    else if (!config.cluster->find(id))
      file.refuse_sentence("cluster.nodes",
                           "cluster.nodes has no node " + std::to_string(id) + '.');
  }
}

} // namespace

tl::expected<described_cluster, std::string> describe_cluster(settings_file& file,
                                                              configuration config,
                                                              std::vector<uint32_t> nodes) {
  if (!config.cluster)
    file.refuse_sentence("", "The file has no cluster { ... } section. Add one with a name and a "
                             "list of nodes, or run a single node with \""
                               + program_name() + " front\".");
  else
    find_nodes(file, config, nodes);
  if (file.refused() == 0)
    check_certificates(file, *config.cluster, nodes);
  if (file.refused() == 0)
    check_front_certificates(file, *config.cluster, nodes);
  const auto one = nodes.size() == 1 ? nodes.front() : 1;
  auto served = front::read_front(file, one);
  auto backups = read_backup(file, one);
  check_effect_settings(file, config);
  if (auto wrong = file.first_problem())
    return tl::unexpected{*wrong};
  return described_cluster{std::move(config), std::move(nodes), std::move(served),
                           std::move(backups)};
}

std::optional<std::string> try_gateway_port(const described_cluster& cluster) {
  if (!cluster.served || !cluster.config.cluster->find(cluster.nodes.front())->front)
    return std::nullopt;
  const auto server = front::http_server::start(
    cluster.served->server, [](const front::http_request&, const front::reply_function& reply) {
      front::http_response starting;
      starting.status = 503;
      reply(std::move(starting));
    });
  if (server)
    return std::nullopt;
  return "Cannot start the HTTP gateway. " + server.error().text.text();
}

cluster_node_options options_for_node(described_cluster cluster,
                                      const std::filesystem::path& config_file,
                                      const std::string& join) {
  const auto id = cluster.nodes.front();
  auto beside = front::front_beside_node(cluster.config, id, cluster.served);
  cluster_node_options options{std::move(cluster.config), id, std::nullopt, std::move(beside)};
  options.config_file = config_file;
  options.backups = std::move(cluster.backups);
  if (!join.empty())
    options.join = join;
  if (cluster.served && !cluster.served->server.certificate.empty())
    options.certificates.push_back(cluster.served->server.certificate);
  return options;
}

} // namespace touchline::nodes
