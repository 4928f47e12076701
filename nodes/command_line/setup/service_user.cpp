#include "nodes/command_line/setup/service_user.hpp"

#include <algorithm>
#include <tuple>

#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

namespace touchline::nodes {

as_service_user::as_service_user(const std::filesystem::path& data_directory) {
  struct stat about {};
  if (::geteuid() != 0 || ::stat(data_directory.c_str(), &about) != 0 || about.st_uid == 0)
    return;
  has_switched_ = true;
  group_ = ::getegid();
  groups_.resize(static_cast<size_t>(std::max(::getgroups(0, nullptr), 0)));
  std::ignore = ::getgroups(static_cast<int>(groups_.size()), groups_.data());
  const auto* user = ::getpwuid(about.st_uid); // NOLINT(concurrency-mt-unsafe): one thread
  const auto group = user ? user->pw_gid : about.st_gid;
  std::ignore = user ? ::initgroups(user->pw_name, group) : ::setgroups(0, nullptr);
  std::ignore = ::setegid(group);
  std::ignore = ::seteuid(about.st_uid);
}

as_service_user::~as_service_user() {
  if (!has_switched_)
    return;
  std::ignore = ::seteuid(0);
  std::ignore = ::setegid(group_);
  std::ignore = ::setgroups(groups_.size(), groups_.data());
}

void give_to_owner(const std::filesystem::path& file, const std::filesystem::path& data_directory) {
  struct stat about {};
  if (::geteuid() == 0 && ::stat(data_directory.c_str(), &about) == 0)
    std::ignore = ::lchown(file.c_str(), about.st_uid, about.st_gid);
}

} // namespace touchline::nodes
