#include "nodes/security/identity_key.hpp"

#include <algorithm>

#include <cerrno>
#include <cstdio>
#include <system_error>

#include <fcntl.h>
#include <sodium.h>
#include <sys/stat.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

using key_bytes = std::array<unsigned char, identity_key_bytes>;

/// A file that is closed in the end.
class open_file {
public:
  open_file(const std::filesystem::path& path, int flags)
    : descriptor_{::open(path.c_str(), flags | O_CLOEXEC, S_IRUSR | S_IWUSR)} {}
  open_file(const open_file&) = delete;
  open_file& operator=(const open_file&) = delete;
  ~open_file() {
    if (descriptor_ >= 0)
      ::close(descriptor_);
  }

  bool is_open() const noexcept { return descriptor_ >= 0; }
  int get() const noexcept { return descriptor_; }

private:
  int descriptor_;
};

tl::unexpected<refusal> failed(const std::filesystem::path& path, const char* what) {
  return tl::unexpected<refusal>{
    refusal{STORAGE_FAILED, "The key file " + path.string() + " cannot be " + what + ": "
                              + std::system_category().message(errno) + "."}};
}

enum class existing_key : bool { keep, replace };

/// Writes a new key next to its place and gives it its name in one step: whoever finds the file
/// finds all of it. With `keep`, the first of several processes wins.
tl::expected<void, refusal> create(const std::filesystem::path& path, const key_bytes& bytes,
                                   existing_key existing = existing_key::keep) {
  auto unnamed = path;
  unnamed += ".new";
  ::unlink(unnamed.c_str());
  {
    open_file out{unnamed, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW};
    if (!out.is_open()
        || ::write(out.get(), bytes.data(), bytes.size()) != static_cast<ssize_t>(bytes.size())
        || ::fsync(out.get()) != 0)
      return failed(path, "written");
  }
  auto linked = existing == existing_key::replace
                  ? std::rename(unnamed.c_str(), path.c_str()) == 0
                  : ::link(unnamed.c_str(), path.c_str()) == 0 || errno == EEXIST;
  if (!linked)
    return failed(path, "written");
  ::unlink(unnamed.c_str());
  open_file folder{path.parent_path().empty() ? "." : path.parent_path(), O_RDONLY | O_DIRECTORY};
  if (!folder.is_open() || ::fsync(folder.get()) != 0)
    return failed(path, "written");
  return {};
}

tl::expected<key_bytes, refusal> read(const std::filesystem::path& path, const open_file& in) {
  auto wrong = [&path](const std::string& what) {
    return tl::unexpected<refusal>{refusal{DAMAGED, "The key file " + path.string() + ' ' + what}};
  };
  struct stat about {};
  if (::fstat(in.get(), &about) != 0)
    return failed(path, "read");
  if (!S_ISREG(about.st_mode))
    return wrong("is not a file.");
  if ((about.st_mode & (S_IRWXG | S_IRWXO)) != 0)
    return wrong("can be read or written by other users. Restrict it with chmod 600.");
  key_bytes bytes;
  if (about.st_size != static_cast<off_t>(bytes.size()))
    return wrong("has " + std::to_string(about.st_size) + " bytes instead of "
                 + std::to_string(bytes.size())
                 + ". Restore it from a copy, or delete it to generate a new key, which "
                   "invalidates all tokens and invitations.");
  if (::read(in.get(), bytes.data(), bytes.size()) != static_cast<ssize_t>(bytes.size()))
    return failed(path, "read");
  return bytes;
}

} // namespace

std::optional<identity_key> identity_key::of_bytes(std::string_view bytes) {
  key_bytes key{};
  if (bytes.size() != key.size())
    return std::nullopt;
  std::ranges::copy(bytes, key.begin());
  return identity_key{key};
}

tl::expected<identity_key, refusal> identity_key::open(
  const std::filesystem::path& data_directory) {
  if (sodium_init() < 0)
    return tl::unexpected<refusal>{
      refusal{UNAVAILABLE, "libsodium cannot find a source of randomness."}};
  auto path = data_directory / identity_key_file;
  if (struct stat about{}; ::lstat(path.c_str(), &about) != 0 && errno == ENOENT) {
    key_bytes drawn;
    randombytes_buf(drawn.data(), drawn.size());
    if (auto created = create(path, drawn); !created)
      return tl::unexpected<refusal>{created.error()};
  }
  open_file in{path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK};
  if (!in.is_open())
    return failed(path, "read");
  return read(path, in).map([](const key_bytes& bytes) { return identity_key{bytes}; });
}

tl::expected<void, refusal> identity_key::keep_in(
  const std::filesystem::path& data_directory) const {
  return create(data_directory / identity_key_file, secret());
}

tl::expected<void, refusal> identity_key::replace_in(
  const std::filesystem::path& data_directory) const {
  return create(data_directory / identity_key_file, secret(), existing_key::replace);
}

} // namespace touchline::nodes
