// How a command reaches the cluster of a server from that server's configuration alone.
#pragma once

#include "nodes/configuration/configuration.hpp"
#include "nodes/configuration/connection.hpp"

#include <filesystem>
#include <optional>

namespace touchline::nodes {

/// The client certificate that `touchline setup` makes for a server's administrator is
/// client-NAME.pem, beside the authority's.
inline constexpr const char* operator_client = "operator";

/// The folder in which `touchline setup` keeps the certificates of a configuration.
inline std::filesystem::path certificates_beside(const std::filesystem::path& config_file) {
  return config_file.parent_path() / "certs";
}

/// The files of the administrator's certificate; nothing when they are not there or this user may
/// not read them.
std::optional<tls_files> find_operator_certificate(const tls_configuration& tls);

/// The nodes of the configuration's cluster, this machine's first, and an operator's credentials:
/// the certificate above, or else the node's own certificate and signing key. Nothing when the file
/// describes no cluster, or none of its listed nodes belongs to this machine.
std::optional<connection> find_local_cluster(const configuration& config);

} // namespace touchline::nodes
