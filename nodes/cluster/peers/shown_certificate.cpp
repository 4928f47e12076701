#include "nodes/cluster/peers/shown_certificate.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/configuration/cluster_configuration.hpp"
#include "nodes/security/certificate_chain.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/io/middleman.hpp>

#include <chrono>
#include <utility>

namespace touchline::cluster {

bool uses_certificates(const caf::actor_system& system) {
  return !system.config().openssl_cafile.empty();
}

void ask_certificate(caf::event_based_actor* self, const caf::node_id& other,
                     std::function<void(const std::optional<certified_peer>&)> then) {
  constexpr std::chrono::seconds patience{1};
  auto unknown = [then](const caf::error&) { then(std::nullopt); };
  // CAF knows the address of the connection, and OpenSSL who has shown what there.
  self->request(self->home_system().middleman().actor_handle(), patience, caf::get_atom_v, other)
    .then([then](const caf::node_id&, const std::string& ip,
                 uint16_t port) { then(certified_peer_at(ip, port)); },
          unknown);
}

std::string wrong_certificate(const std::string& cluster, uint32_t node, const std::string& host,
                              const std::optional<certified_peer>& shown) {
  auto name = nodes::node_name(node);
  if (!shown || !shown->certificate)
    return "its certificate is no longer available; the connection may already have closed";
  if (nodes::is_certificate_of(*shown->certificate, name, cluster, host))
    return {};
  auto out = "it presented the certificate of \"" + excerpt(shown->name) + "\" of the cluster \""
             + excerpt(shown->cluster) + "\" but claims to be " + name + " of " + cluster;
  if (shown->cluster == cluster)
    return out + "; give each node its own certificate";
  if (host.empty())
    return out + ", whose host this node does not know; add it to the configuration";
  return out + "; give each node its own certificate, or one issued for its host, " + host;
}

} // namespace touchline::cluster
