#include "storage/private_files.hpp"

#include "storage/file_descriptor.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace touchline::storage {

namespace {

namespace fs = std::filesystem;

constexpr mode_t others_permissions = S_IRWXG | S_IRWXO;

std::error_code last_system_error() {
  return {errno, std::generic_category()};
}

/// Whether Touchline puts an entry of this name into data directories or backup folders.
bool is_touchline_entry(const fs::path& entry) {
  static constexpr std::array<std::string_view, 16> names{
    "alerts",           "aside",          "crashes",         "data.mdb",
    "compacting",       "door",           "door.new",        "identity.key",
    "identity.key.new", "journal",        "lock.mdb",        "lock.mdb.new",
    "restoring",        "touchline.lock", "touchline.probe", "touchline-views"};
  const auto name = entry.filename().string();
  return std::ranges::find(names, name) != names.end() || name.ends_with(".backup")
         || name.find(".backup.part-") != std::string::npos;
}

std::vector<fs::path> touchline_entries(const fs::path& directory) {
  std::vector<fs::path> out;
  std::error_code failed;
  for (fs::directory_iterator at{directory, failed}, end; !failed && at != end;
       at.increment(failed))
    if (is_touchline_entry(at->path()))
      out.push_back(at->path());
  return out;
}

void remove_others_permissions(const fs::path& path, int flags) {
  struct stat about {};
  // Most files need no change, and closing one would release this process's locks on it.
  if (::stat(path.c_str(), &about) != 0 || (about.st_mode & others_permissions) == 0)
    return;
  const file_descriptor file{::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC | flags)};
  if (file && ::fstat(file.get(), &about) == 0)
    std::ignore = ::fchmod(file.get(), about.st_mode & S_IRWXU);
}

/// When Kubernetes mounts a volume for an fsGroup, it opens all files to that group and marks the
/// directories set-group-ID.
bool is_opened_by_volume_group(const fs::path& file) {
  struct stat own {};
  struct stat parent {};
  return ::lstat(file.c_str(), &own) == 0 && ::stat(file.parent_path().c_str(), &parent) == 0
         && (parent.st_mode & S_ISGID) != 0 && own.st_gid == parent.st_gid
         && (own.st_mode & others_permissions) == (S_IRGRP | S_IWGRP);
}

void restrict_files(const fs::path& directory) {
  // No version made the key readable. If it is, it may have leaked, so opening it is refused.
  for (const auto& entry : touchline_entries(directory))
    if (entry.filename() != "identity.key" || is_opened_by_volume_group(entry))
      remove_others_permissions(entry, O_NOFOLLOW);
}

std::error_code create_directory(const fs::path& path, mode_t mode, new_owner owner) {
  std::error_code ignored;
  if (path.empty() || fs::is_directory(path, ignored))
    return {};
  if (!path.has_filename())
    return create_directory(path.parent_path(), mode, owner);
  if (auto failed = create_directory(path.parent_path(), S_IRWXU | others_permissions, owner))
    return failed;
  if (::mkdir(path.c_str(), mode) != 0) {
    const auto failed = last_system_error();
    return fs::is_directory(path, ignored) ? std::error_code{} : failed;
  }
  // Some file systems have no owners; the directory is usable all the same.
  if (owner == new_owner::owner_of_parent)
    std::ignore = give_to_owner_of_parent(path);
  return {};
}

} // namespace

std::error_code create_private_directory(const fs::path& path, new_owner owner) {
  return create_directory(path, private_directory_mode, owner);
}

bool is_dedicated_directory(const fs::path& directory) {
  struct stat own {};
  if (::stat(directory.c_str(), &own) != 0 || (own.st_mode & S_ISVTX) != 0)
    return false;
  std::error_code failed;
  for (fs::directory_iterator at{directory, failed}, end; !failed && at != end;
       at.increment(failed)) {
    if (at->path().filename() == "lost+found")
      continue;
    // Another user with files here reaches them through the group's or others' permissions.
    struct stat about {};
    if (!is_touchline_entry(at->path()) || ::lstat(at->path().c_str(), &about) != 0
        || (about.st_uid != own.st_uid && about.st_uid != 0))
      return false;
  }
  return !failed;
}

void restrict_to_owner(const fs::path& directory) {
  restrict_files(directory);
  if (std::error_code ignored; !fs::is_symlink(directory / "aside", ignored))
    restrict_files(directory / "aside");
  if (is_dedicated_directory(directory))
    remove_others_permissions(directory, O_DIRECTORY);
}

std::error_code give_to_owner_of_parent(const fs::path& path) {
  if (::geteuid() != 0)
    return {};
  // Through descriptors, because the parent's owner can replace its entries at any time.
  const auto above = path.has_parent_path() ? path.parent_path() : fs::path{"."};
  const file_descriptor parent{::open(above.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC)};
  struct stat owner {};
  if (!parent || ::fstat(parent.get(), &owner) != 0)
    return last_system_error();
  if (owner.st_uid == 0)
    return {};
  const file_descriptor file{
    ::openat(parent.get(), path.filename().c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC)};
  struct stat about {};
  if (!file || ::fstat(file.get(), &about) != 0)
    return last_system_error();
  const auto is_link = !S_ISDIR(about.st_mode) && (!S_ISREG(about.st_mode) || about.st_nlink > 1);
  if (about.st_uid != 0 || is_link
      || ::fchownat(file.get(), "", owner.st_uid, owner.st_gid, AT_EMPTY_PATH) == 0)
    return {};
  return last_system_error();
}

std::error_code give_files_to_owner(const fs::path& directory) {
  for (const auto& entry : touchline_entries(directory))
    if (auto failed = give_to_owner_of_parent(entry))
      return failed;
  return {};
}

} // namespace touchline::storage
