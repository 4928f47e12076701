// The data directory of a node: made, and taken for one process.
#pragma once

#include "storage/error.hpp"
#include "storage/file_descriptor.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string_view>

namespace touchline::storage {

/// The file that the process of a data directory keeps locked.
inline constexpr const char* lock_file_name = "touchline.lock";

/// A data directory that belongs to this process until the object dies, or the process does, in
/// whatever way: the kernel drops the lock with the last descriptor, so that a lock file left
/// behind by `kill -9` is no obstacle. A child made by `fork` shares the lock until it calls
/// `exec`.
class data_directory {
public:
  /// Makes the directory, with its parents, if it is missing, and takes it. Fails with `in_use`
  /// (naming the holder's process id), `unwritable`, `disk_full` or `io_error`. `check` runs before
  /// anything in the directory changes, and its error is returned.
  static tl::expected<data_directory, storage_error> take(const std::filesystem::path& path,
                                                          const std::function<result<void>()>& check
                                                          = {});

  const std::filesystem::path& path() const noexcept { return path_; }

  /// Where LMDB keeps the data.
  std::filesystem::path data_file() const { return path_ / "data.mdb"; }

  /// Where LMDB notes who reads.
  std::filesystem::path reader_table_file() const { return path_ / "lock.mdb"; }

  /// Where what is durable ahead of LMDB's next transaction is. See `redo_journal.hpp`.
  std::filesystem::path journal_file() const { return path_ / "journal"; }

  /// Makes the directory's entries, and its own entry in its parent, durable.
  tl::expected<void, storage_error> sync() const;

  /// True if the disk takes `bytes` more now. Tries it, because quotas and reserved blocks make
  /// the file system's own numbers unreliable.
  bool has_room_for(std::uint64_t bytes) const noexcept;

private:
  data_directory(std::filesystem::path path, file_descriptor lock) noexcept;

  std::filesystem::path path_;
  file_descriptor lock_;
};

/// Where `set_aside` puts what it takes out of the data directory `path`.
std::filesystem::path aside(const std::filesystem::path& path);

/// Moves the data of a directory that nobody has open into its folder `aside`, in place of what was
/// set aside before: the next store there begins empty.
tl::expected<void, storage_error> set_aside(const std::filesystem::path& path);

/// Undoes `set_aside`, in place of the data that the directory has now, which nobody may have open.
/// The data file is replaced last, so an interrupted call can be repeated.
result<void> move_back_from_aside(const std::filesystem::path& path);

/// The folder of a data directory in which the gateway stores its views. It can be removed at any
/// time, because a running gateway keeps its file open and writes a new one.
inline constexpr const char* views_folder = "touchline-views";

/// Removes the views, and the working copies that a killed `upgrade check` or restore has left.
result<void> remove_working_copies(const std::filesystem::path& directory);

/// The `storage_error` for the failed system call that left `error_number`: `disk_full`,
/// `unwritable` or `io_error`, with the sentence "cannot `action` `path`: reason".
storage_error system_error(int error_number, std::string_view action,
                           const std::filesystem::path& path);

} // namespace touchline::storage
