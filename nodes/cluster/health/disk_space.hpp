// Whether the disk of a data directory is full, or nearly full.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace touchline::cluster {

/// A disk is nearly full when its free space is below both of these.
inline constexpr uint64_t low_space_percent = 10;
inline constexpr uint64_t low_space_bytes = uint64_t{2} << 30U;

/// With less free space, a disk counts as full even before a write has failed.
inline constexpr uint64_t full_disk_bytes = uint64_t{256} << 10U;

/// One measurement of a data directory's file system.
struct disk_space {
  std::filesystem::path directory;
  uint64_t size_bytes = 0;
  uint64_t free_bytes = 0;
};

/// Nothing if the path is empty, or its file system reports no size.
std::optional<disk_space> measure_disk_space(const std::filesystem::path& directory);

/// `refused_write` is the error of a write that waits for space, or empty. A quota can cause one on
/// a disk that has free space. A full disk is also reported as nearly full.
std::vector<Trouble> disk_space_troubles(uint32_t node, const std::optional<disk_space>& space,
                                         const std::string& refused_write);

} // namespace touchline::cluster
