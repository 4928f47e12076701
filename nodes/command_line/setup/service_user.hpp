// The user that a server's service runs as: by convention, the owner of its data directory.
#pragma once

#include <filesystem>
#include <vector>

#include <sys/types.h>

namespace touchline::nodes {

/// While it lives, a process of root opens files with the rights and groups of the service's user.
/// It does nothing in another user's process, or when the data directory is missing or root's. Use
/// it before any thread is started.
class as_service_user {
public:
  explicit as_service_user(const std::filesystem::path& data_directory);
  as_service_user(const as_service_user&) = delete;
  as_service_user& operator=(const as_service_user&) = delete;
  ~as_service_user();

private:
  bool has_switched_ = false;
  gid_t group_ = 0;
  std::vector<gid_t> groups_;
};

/// Hands a file that root has made to the service's user.
void give_to_owner(const std::filesystem::path& file, const std::filesystem::path& data_directory);

} // namespace touchline::nodes
