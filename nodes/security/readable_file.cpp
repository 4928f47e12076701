#include "nodes/security/readable_file.hpp"

#include <array>
#include <cerrno>
#include <system_error>

#include <fcntl.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

std::string effective_user_name() {
  passwd entry{};
  passwd* found = nullptr;
  std::array<char, 4'096> buffer{};
  ::getpwuid_r(::geteuid(), &entry, buffer.data(), buffer.size(), &found);
  return found ? found->pw_name : std::to_string(::geteuid());
}

/// The errno of opening a file; 0 when it opens. Anything but a regular file counts as missing.
int error_of_opening(const std::filesystem::path& file) {
  struct stat about {};
  if (::stat(file.c_str(), &about) != 0)
    return errno;
  if (!S_ISREG(about.st_mode))
    return ENOENT;
  const auto descriptor = ::open(file.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0)
    return errno;
  ::close(descriptor);
  return 0;
}

} // namespace

std::optional<std::string> why_unreadable(const std::filesystem::path& file) {
  const auto error = error_of_opening(file);
  if (error == 0)
    return std::nullopt;
  if (error == ENOENT || error == ENOTDIR)
    return "There is no file " + file.string();
  return "The user " + effective_user_name() + " cannot read " + file.string() + ": "
         + std::generic_category().message(error)
         + (error == EACCES ? ". Check the owner and mode of the file and its folders" : "");
}

bool is_access_denied(const std::filesystem::path& file) {
  return error_of_opening(file) == EACCES;
}

} // namespace touchline::nodes
