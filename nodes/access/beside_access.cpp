#include "nodes/access/beside_access.hpp"

#include "actors/runtime/clock.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "touchline/options.pb.h"

#include <utility>

namespace touchline::nodes {

namespace {

connection nodes_of(const cluster_configuration& cluster, std::uint32_t node) {
  connection out;
  const auto& own = *cluster.find(node);
  out.nodes.push_back({own.host, own.port});
  for (auto& x : cluster.nodes)
    if (x.id != node)
      out.nodes.push_back({x.host, x.port});
  if (cluster.tls)
    out.tls = {cluster.tls->ca, cluster.tls->certificate_of(node), cluster.tls->key_of(node)};
  return out;
}

} // namespace

tl::expected<std::unique_ptr<cluster_access>, refusal> connect_beside(const configuration& config,
                                                                      std::uint32_t node,
                                                                      const identity_key& key,
                                                                      const std::string& holder,
                                                                      std::function<bool()> stop) {
  auto access = connect_access(nodes_of(*config.cluster, node), config);
  if (!access)
    return access;
  (*access)->stop_waiting_when(std::move(stop));
  auto mint = [key, who = certificate_holder{holder, OPERATOR}] {
    auto now = actors::system_clock().now_ms();
    return cluster::sign_session(key, who, now + cluster::session_ms).token();
  };
  if (auto known = (*access)->use_tokens_of(std::move(mint)); !known)
    return tl::unexpected{known.error()};
  return access;
}

} // namespace touchline::nodes
