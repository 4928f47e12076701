#include "nodes/access/beside_access.hpp"

#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/cluster/cluster_node.hpp"

#include <algorithm>
#include <utility>

namespace touchline::nodes {

namespace {

connection nodes_of(const cluster_configuration& cluster, std::uint32_t node) {
  connection out;
  out.own_node = node;
  const auto& own = *cluster.find(node);
  out.nodes.push_back({own.host, own.port});
  for (auto& x : cluster.nodes)
    if (x.id != node)
      out.nodes.push_back({x.host, x.port});
  if (cluster.tls)
    out.tls = {cluster.tls->ca, cluster.tls->certificate_of(node), cluster.tls->key_of(node)};
  return out;
}

connection local_socket_of(const cluster_node& node) {
  connection out;
  out.nodes.push_back({"127.0.0.1", node.port()});
  return out;
}

} // namespace

tl::expected<std::unique_ptr<cluster_access>, refusal> connect_beside(const cluster_node& node,
                                                                      const configuration& config,
                                                                      std::uint32_t id,
                                                                      const std::string& role,
                                                                      std::function<bool()> stop) {
  const auto key = node.key();
  if (!key)
    return refuse(UNAVAILABLE, "The node has not joined its cluster yet.");
  if (node.port() == 0)
    return refuse(UNAVAILABLE, "The server could not open its local socket. Check that it may "
                               "listen on 127.0.0.1, and restart it.");
  auto access
    = connect_access(id == 0 ? local_socket_of(node) : nodes_of(*config.cluster, id), config);
  if (!access)
    return access;
  (*access)->stop_waiting_when(std::move(stop));
  const auto name = role + "-of-node-" + std::to_string(std::max(id, 1U));
  auto mint = [token = cluster::sign_node_session(*key, name).token()] { return token; };
  if (auto known = (*access)->use_tokens_of(std::move(mint)); !known)
    return tl::unexpected{known.error()};
  return access;
}

} // namespace touchline::nodes
