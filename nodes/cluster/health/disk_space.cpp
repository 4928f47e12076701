#include "nodes/cluster/health/disk_space.hpp"

#include "nodes/cluster/health/troubles.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace touchline::cluster {

std::optional<disk_space> measure_disk_space(const std::filesystem::path& directory) {
  if (directory.empty())
    return std::nullopt;
  std::error_code failed;
  const auto space = std::filesystem::space(directory, failed);
  if (failed || space.capacity == 0)
    return std::nullopt;
  return disk_space{directory, space.capacity, space.available};
}

std::vector<Trouble> disk_space_troubles(uint32_t node, const std::optional<disk_space>& space,
                                         const std::string& refused_write) {
  std::vector<Trouble> out;
  if (!refused_write.empty())
    out.push_back(
      make_trouble(full_disk_trouble, node,
                   fmt::format("node {} has no space to write: {}", node, refused_write)));
  else if (space && space->free_bytes < full_disk_bytes)
    out.push_back(make_trouble(
      full_disk_trouble, node,
      fmt::format("node {} has no space left in {}", node, space->directory.string())));
  if (space
      && space->free_bytes < std::min(space->size_bytes / 100 * low_space_percent, low_space_bytes))
    out.push_back(make_trouble(low_space_trouble, node,
                               fmt::format("node {} has {} MiB of {} MiB free on the disk of {}",
                                           node, space->free_bytes >> 20U, space->size_bytes >> 20U,
                                           space->directory.string())));
  return out;
}

} // namespace touchline::cluster
