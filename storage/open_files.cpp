#include "storage/open_files.hpp"

#include <sys/stat.h>

#include <cerrno>
#include <system_error>
#include <utility>

namespace touchline::storage {

namespace {

std::filesystem::path absolute_or_same(const std::filesystem::path& path) {
  std::error_code failed;
  auto absolute = std::filesystem::absolute(path, failed);
  return failed ? path : absolute;
}

/// Null if the file is in its place. Errors such as a missing permission prove nothing.
const char* fate_of(const std::filesystem::path& path, dev_t device, ino_t inode) {
  struct stat about {};
  if (::stat(path.c_str(), &about) != 0)
    return errno == ENOENT || errno == ENOTDIR || errno == ESTALE ? "deleted or moved away"
                                                                  : nullptr;
  return about.st_dev == device && about.st_ino == inode ? nullptr : "replaced by another file";
}

} // namespace

void open_files::watch(const std::filesystem::path& path, int descriptor) {
  forget(path);
  struct stat about {};
  // Some file systems number a descriptor and its path differently.
  if (::fstat(descriptor, &about) != 0 || fate_of(path, about.st_dev, about.st_ino) != nullptr)
    return;
  const std::lock_guard lock{mutex_};
  auto files = *files_;
  files.push_back({absolute_or_same(path), about.st_dev, about.st_ino});
  files_ = std::make_shared<const std::vector<file>>(std::move(files));
}

void open_files::forget(const std::filesystem::path& path) {
  const std::lock_guard lock{mutex_};
  auto files = *files_;
  std::erase_if(files,
                [name = path.filename()](const file& x) { return x.path.filename() == name; });
  files_ = std::make_shared<const std::vector<file>>(std::move(files));
}

open_files::file_list open_files::current() const {
  const std::lock_guard lock{mutex_};
  return files_;
}

result<void> open_files::check() const {
  const auto files = current();
  for (const auto& x : *files)
    // If the list has changed meanwhile, the store itself may have replaced the file.
    if (const auto* fate = fate_of(x.path, x.device, x.inode);
        fate != nullptr && files == current())
      return tl::make_unexpected(
        storage_error{error_code::files_lost,
                      "the file " + x.path.string() + " was " + fate + " while it was in use"});
  return {};
}

} // namespace touchline::storage
