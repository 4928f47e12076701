#include "storage/lmdb/reader_table.hpp"

#include "storage/data_directory.hpp"
#include "storage/file_descriptor.hpp"
#include "storage/private_files.hpp"

#include <fcntl.h>
#include <linux/fs.h>
#include <linux/magic.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <tuple>

namespace touchline::storage {

namespace {

namespace fs = std::filesystem;

/// Whether the file system may write a block that a file has to a new place.
bool moves_blocks(int file) {
  struct statfs about {};
  return ::fstatfs(file, &about) == 0
         && (about.f_type == BTRFS_SUPER_MAGIC || about.f_type == XFS_SUPER_MAGIC);
}

bool is_empty(int file) {
  struct stat about {};
  return ::fstat(file, &about) == 0 && about.st_size == 0;
}

/// Blocks stay where they are from now on. Only btrfs needs it, and only an empty file takes it.
void keep_in_place(int file) {
  int flags = 0;
  if (::ioctl(file, FS_IOC_GETFLAGS, &flags) != 0)
    return;
  flags |= FS_NOCOW_FL;
  [[maybe_unused]] const auto ignored = ::ioctl(file, FS_IOC_SETFLAGS, &flags);
}

/// Who has the store open holds a lock on the first byte.
bool is_in_use(int file) {
  struct flock lock {};
  lock.l_type = F_WRLCK;
  lock.l_whence = SEEK_SET;
  lock.l_len = 1;
  return ::fcntl(file, F_GETLK, &lock) != 0 || lock.l_type != F_UNLCK;
}

/// An error of the system; 0 for none.
int reserve(int file, off_t bytes) {
  if (is_empty(file))
    keep_in_place(file);
  return ::posix_fallocate(file, 0, bytes);
}

/// False when there is no room for another one beside it.
bool replace(const fs::path& old_path, off_t bytes) {
  const fs::path path = old_path.string() + ".new";
  ::unlink(path.c_str());
  const file_descriptor file{
    ::open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, private_file_mode)};
  std::ignore = give_to_owner_of_parent(path);
  if (file && reserve(file.get(), bytes) == 0 && std::rename(path.c_str(), old_path.c_str()) == 0)
    return true;
  ::unlink(path.c_str());
  return false;
}

} // namespace

tl::expected<void, storage_error> reserve_reader_table(const fs::path& path, unsigned readers) {
  // LMDB's header takes less than 4 KiB, each reader one cache line.
  const auto bytes = static_cast<off_t>(4096 + 64 * (std::uint64_t{readers} + 1));
  const file_descriptor file{::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, private_file_mode)};
  if (!file)
    return tl::make_unexpected(system_error(errno, "create", path));
  // A command that root runs on a service's directory must not lock the service out.
  std::ignore = give_to_owner_of_parent(path);
  if (!is_empty(file.get()) && moves_blocks(file.get()) && !is_in_use(file.get())
      && replace(path, bytes))
    return {};
  if (const auto error = reserve(file.get(), bytes); error != 0)
    return tl::make_unexpected(system_error(error, "reserve space for", path));
  return {};
}

} // namespace touchline::storage
