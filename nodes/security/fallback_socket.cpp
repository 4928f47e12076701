#include "nodes/security/fallback_socket.hpp"

#include "nodes/security/identity_key.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <set>
#include <system_error>
#include <tuple>
#include <utility>

#include <poll.h>
#include <sodium.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

/// The port, most significant byte first, and then the key.
constexpr size_t contact_port_bytes = 2;
constexpr size_t contact_bytes = contact_port_bytes + identity_key_bytes;

/// With and without symbolic links resolved, because a link may be deleted too.
std::set<std::filesystem::path> spellings_of(const std::filesystem::path& directory) {
  std::error_code failed;
  const auto absolute = std::filesystem::absolute(directory, failed);
  std::set<std::filesystem::path> out;
  for (const auto& path :
       {absolute.lexically_normal(), std::filesystem::weakly_canonical(absolute, failed)})
    if (!path.empty())
      out.insert(path.has_filename() ? path : path.parent_path());
  return out;
}

/// Calls `bind` or `connect` for a new socket; the result is empty if that fails.
template <class Call>
storage::file_descriptor open_fallback_socket(const std::filesystem::path& directory, Call call) {
  std::array<unsigned char, crypto_hash_sha256_BYTES> hash{};
  const auto& path = directory.native();
  crypto_hash_sha256(hash.data(), reinterpret_cast<const unsigned char*>(path.data()), path.size());
  std::array<char, 2 * crypto_hash_sha256_BYTES + 1> hex{};
  sodium_bin2hex(hex.data(), hex.size(), hash.data(), hash.size());
  const auto name = std::string(1, '\0') + "touchline/" + hex.data();
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  std::ranges::copy(name, std::begin(address.sun_path));
  const auto length = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + name.size());
  storage::file_descriptor out{::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)};
  if (!out || call(out.get(), reinterpret_cast<const sockaddr*>(&address), length) != 0)
    return {};
  return out;
}

/// Nothing for a process in another container, whose id is not visible here.
std::optional<ucred> visible_peer(int socket) {
  ucred peer{};
  socklen_t length = sizeof peer;
  if (::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &length) != 0 || peer.pid == 0)
    return std::nullopt;
  return peer;
}

bool is_root_or_self(uid_t user) {
  return user == 0 || user == ::geteuid();
}

/// Such a user could put any files at the path anyway.
bool owns_part_of(uid_t user, std::filesystem::path path) {
  for (; path.has_relative_path(); path = path.parent_path())
    if (struct stat about{}; ::stat(path.c_str(), &about) == 0 && about.st_uid == user)
      return true;
  return false;
}

/// Nothing if the server hangs up without an answer.
std::optional<server_contact> receive_contact(int socket) {
  constexpr int timeout_ms = 1'000;
  pollfd waiting{socket, POLLIN, 0};
  if (::poll(&waiting, 1, timeout_ms) <= 0)
    return server_contact{};
  std::array<unsigned char, contact_bytes> bytes{};
  const auto count = ::recv(socket, bytes.data(), bytes.size(), 0);
  if (std::cmp_less(count, contact_port_bytes))
    return std::nullopt;
  return server_contact{static_cast<uint16_t>(bytes[0] << 8U | bytes[1]),
                        {bytes.begin() + contact_port_bytes, bytes.begin() + count}};
}

} // namespace

fallback_socket::fallback_socket(const std::filesystem::path& data_directory,
                                 contact_source contact)
  : contact_{std::move(contact)} {
  for (const auto& path : spellings_of(data_directory))
    if (auto listener = open_fallback_socket(path, ::bind);
        listener && ::listen(listener.get(), SOMAXCONN) == 0)
      listeners_.push_back(std::move(listener));
  if (listeners_.empty())
    spdlog::warn("cannot open the fallback socket, so commands will not find this server if the "
                 "files in {} are lost",
                 data_directory.string());
  else
    thread_ = std::thread{[this] { serve(); }};
}

fallback_socket::~fallback_socket() {
  for (const auto& listener : listeners_)
    ::shutdown(listener.get(), SHUT_RDWR);
  if (thread_.joinable())
    thread_.join();
}

void fallback_socket::serve() {
  std::vector<pollfd> waiting;
  waiting.reserve(listeners_.size());
  for (const auto& listener : listeners_)
    waiting.push_back({listener.get(), POLLIN | POLLRDHUP, 0});
  for (;;) {
    if (::poll(waiting.data(), waiting.size(), -1) < 0 && errno != EINTR)
      return;
    for (auto& x : waiting) {
      const auto events = std::exchange(x.revents, 0);
      if ((events & ~POLLIN) != 0)
        return;
      if (events != 0)
        answer(x.fd);
    }
  }
}

void fallback_socket::answer(int listener) {
  const storage::file_descriptor client{
    ::accept4(listener, nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC)};
  if (!client) {
    // Without a free descriptor, the client stays in the queue and would wake this thread at once.
    constexpr std::chrono::milliseconds pause{100};
    std::this_thread::sleep_for(pause);
    return;
  }
  const auto peer = visible_peer(client.get());
  if (!peer || !is_root_or_self(peer->uid))
    return;
  const auto contact = contact_();
  if (!contact)
    return;
  const auto bytes
    = std::string{static_cast<char>(contact->port >> 8U), static_cast<char>(contact->port)}
      + contact->key;
  std::ignore = ::send(client.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
}

std::optional<hidden_server> find_hidden_server(const std::filesystem::path& data_directory) {
  for (const auto& path : spellings_of(data_directory)) {
    const auto socket = open_fallback_socket(path, ::connect);
    const auto peer = socket ? visible_peer(socket.get()) : std::nullopt;
    if (!peer || !(is_root_or_self(peer->uid) || owns_part_of(peer->uid, path)))
      continue;
    if (auto contact = receive_contact(socket.get()))
      return hidden_server{peer->pid, std::move(*contact)};
  }
  return std::nullopt;
}

} // namespace touchline::nodes
