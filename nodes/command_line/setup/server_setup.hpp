// Makes a server of this machine: its configuration, its certificates, and its place in a cluster.
#pragma once

#include "nodes/configuration/host_port.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Of a server that says nothing else.
inline constexpr uint16_t usual_page_port = 8'443;
inline constexpr uint16_t usual_node_port = 7'401;

/// What to make.
struct server_request {
  /// The configuration, new or to be replaced. Certificates go to the folder `certs` beside it.
  std::filesystem::path config_file;
  /// Empty for that of the configuration that is there.
  std::filesystem::path data_directory;
  /// Where browsers and other servers reach this one. Of a server that joins it may be empty: the
  /// address from which it reaches the cluster.
  std::string address;
  /// Name of the cluster; empty for that of the configuration that is there, or the application's.
  std::string cluster;
  /// Whether other servers can join.
  bool is_open = true;
  /// 0 for that of the configuration that is there, or else the usual one.
  uint16_t page_port = 0;
  uint16_t node_port = 0;
  /// Empty for that of the configuration that is there, if any.
  std::string zone;
};

/// What was made.
struct made_server {
  uint32_t node = 0;
  std::string cluster;
  /// Where the page is, and where other nodes find this one.
  host_port page;
  host_port address;
  std::filesystem::path certificates;
  std::filesystem::path data_directory;
  /// The configuration that was there before; empty when there was none.
  std::filesystem::path before;
  /// Where the first account is made, as long as there is none; empty for a server that joined.
  std::string first_account;
  /// The settings of the configuration before that are different now (`changed_settings`).
  std::vector<std::string> changes;
};

/// Makes the first server of a cluster, or one that stays alone. A league that is in the data
/// directory is kept, and so are the page's certificate and all settings that the request does not
/// cover. One sentence when it cannot be; the configuration is as it was then.
tl::expected<made_server, std::string> found_server(const server_request& request);

/// Makes a further server, which has its cluster's authority (see `authority_code`) and finds the
/// cluster at one of its nodes.
tl::expected<made_server, std::string> join_server(const server_request& request,
                                                   const host_port& member,
                                                   const std::string& code);

} // namespace touchline::nodes
