#include "nodes/access/local_cluster.hpp"

#include "nodes/security/fallback_socket.hpp"
#include "nodes/security/identity_key.hpp"
#include "nodes/security/readable_file.hpp"

#include <algorithm>
#include <system_error>

namespace touchline::nodes {

namespace {

/// A directory counts as present if this user may not look for it, or if it was deleted while its
/// node is running.
bool has_local_directory(const node_configuration& node) {
  std::error_code failed;
  return std::filesystem::exists(node.data_directory, failed)
         || failed == std::errc::permission_denied || find_hidden_server(node.data_directory);
}

} // namespace

std::optional<tls_files> find_operator_certificate(const tls_configuration& tls) {
  const auto stem = (tls.ca.parent_path() / "client-").string() + operator_client;
  tls_files files{tls.ca, stem + ".pem", stem + ".key"};
  if (why_unreadable(files.certificate) || why_unreadable(files.key))
    return std::nullopt;
  return files;
}

std::optional<connection> find_local_cluster(const configuration& config) {
  if (!config.cluster)
    return std::nullopt;
  const auto& tls = config.cluster->tls;
  const auto as_operator = tls ? find_operator_certificate(*tls) : std::nullopt;
  auto nodes = config.cluster->nodes;
  std::ranges::stable_partition(nodes, [&config](auto& x) { return x.name() == config.node; });
  std::ranges::stable_partition(nodes, has_local_directory);
  const auto& own = nodes.front();
  if (!as_operator && !has_local_directory(own) && !config.cluster->peers)
    return std::nullopt;

  connection out;
  for (auto& node : nodes)
    out.nodes.push_back({node.host, node.port});
  if (as_operator) {
    out.tls = *as_operator;
    return out;
  }
  if (tls)
    out.tls = {tls->ca, tls->certificate_of(own.id), tls->key_of(own.id)};
  // A shared certificate is enough, and also works before this node has joined.
  if (!config.cluster->shares_certificate()
      && (!why_unreadable(own.data_directory / identity_key_file)
          || find_hidden_server(own.data_directory)))
    out.owned = own.data_directory;
  return out;
}

} // namespace touchline::nodes
