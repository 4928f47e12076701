// Notices when an open file is deleted, moved away or replaced. Writes to such a file still
// succeed, but the next start would not find them.
#pragma once

#include "storage/error.hpp"

#include <sys/types.h>

#include <filesystem>
#include <memory>
#include <mutex>
#include <vector>

namespace touchline::storage {

/// The open files of a store, and the paths at which they must be. Thread safe.
class open_files {
public:
  /// From now on, `path` must lead to the file that `descriptor` has open.
  void watch(const std::filesystem::path& path, int descriptor);

  /// Call it before the store itself removes or replaces the file.
  void forget(const std::filesystem::path& path);

  /// Fails with `files_lost`. It costs one `stat` for each file.
  result<void> check() const;

private:
  struct file {
    /// Absolute, because the process may change its working directory.
    std::filesystem::path path;
    dev_t device = 0;
    ino_t inode = 0;
  };
  using file_list = std::shared_ptr<const std::vector<file>>;

  file_list current() const;

  mutable std::mutex mutex_;
  file_list files_ = std::make_shared<const std::vector<file>>();
};

} // namespace touchline::storage
