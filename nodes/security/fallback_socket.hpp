// Commands find a server through files in its data directory; see node_door.hpp. When those files
// are lost, or the disk is too full to write them, they ask this socket instead. It has an abstract
// name, derived from the directory's path, so it needs no file.
#pragma once

#include "storage/file_descriptor.hpp"

#include <sys/types.h>

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace touchline::nodes {

/// What a command would otherwise read from the data directory.
struct server_contact {
  /// A single server's port on loopback; 0 for a node of a cluster.
  uint16_t port = 0;
  /// The bytes of the signing key; empty if it is not known.
  std::string key;
};

/// Answers only processes of root and of the server's user, and none in another container.
class fallback_socket {
public:
  /// Runs on the socket's thread. Returns nothing while the directory's files are in order.
  using contact_source = std::function<std::optional<server_contact>()>;

  fallback_socket(const std::filesystem::path& data_directory, contact_source contact);
  fallback_socket(const fallback_socket&) = delete;
  fallback_socket& operator=(const fallback_socket&) = delete;
  ~fallback_socket();

private:
  void serve();
  void answer(int listener);

  const contact_source contact_;
  std::vector<storage::file_descriptor> listeners_;
  std::thread thread_;
};

/// A running server that commands cannot find through its data directory.
struct hidden_server {
  pid_t process = 0;
  /// Empty if the server has not answered within a second.
  server_contact contact;
};

/// Nothing if no server uses the directory, or its files are in order. It believes only a process
/// of this user, of root, or of a user who owns the directory or a folder above it.
std::optional<hidden_server> find_hidden_server(const std::filesystem::path& data_directory);

} // namespace touchline::nodes
