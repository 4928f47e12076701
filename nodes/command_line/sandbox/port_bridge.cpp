#include "nodes/command_line/sandbox/port_bridge.hpp"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <system_error>

namespace touchline::sandbox {

namespace {

using std::chrono::steady_clock;

/// `get` is getsockname or getpeername. Zeros unless the descriptor is an IPv4 socket.
std::pair<uint32_t, uint16_t> endpoint_of(int socket, decltype(&::getsockname) get) {
  sockaddr_in x{};
  socklen_t size = sizeof x;
  if (get(socket, reinterpret_cast<sockaddr*>(&x), &size) != 0 || x.sin_family != AF_INET)
    return {};
  return {ntohl(x.sin_addr.s_addr), ntohs(x.sin_port)};
}

bool is_from_this_process(int accepted) {
  const auto near = endpoint_of(accepted, ::getsockname);
  const auto far = endpoint_of(accepted, ::getpeername);
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator{"/proc/self/fd", ignored}) {
    const auto own = std::stoi(entry.path().filename().string());
    if (endpoint_of(own, ::getsockname) == far && endpoint_of(own, ::getpeername) == near)
      return true;
  }
  return false;
}

bool is_temporary_error() {
  return errno == EAGAIN || errno == EINTR;
}

} // namespace

real_listener listen_at(const std::string& address, uint16_t port) {
  storage::file_descriptor socket{::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)};
  sockaddr_in where{AF_INET, htons(port), {}, {}};
  const int yes = 1;
  if (!socket || ::inet_pton(AF_INET, address.c_str(), &where.sin_addr) != 1
      || ::setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) != 0
      || ::bind(socket.get(), reinterpret_cast<const sockaddr*>(&where), sizeof where) != 0
      || ::listen(socket.get(), SOMAXCONN) != 0) {
    const auto error = errno;
    throw std::system_error{error, std::generic_category(),
                            "Cannot listen on " + address + ':' + std::to_string(port)};
  }
  const auto chosen = endpoint_of(socket.get(), ::getsockname).second;
  return {std::move(socket), chosen};
}

void port_bridge::take(const simulated::world_event& x) {
  using kind = simulated::world_event::kind;
  const auto at = connections_.find(x.id);
  if (at == connections_.end() || (x.what != kind::data && x.what != kind::ended))
    return;
  auto& to = at->second;
  if (to.unsent.empty())
    to.last_sent = steady_clock::now();
  to.has_ended = to.has_ended || x.what == kind::ended;
  to.unsent += to.filter ? to.filter->from_node(x.bytes, to.has_ended, world_.now_ms()) : x.bytes;
  if (to.unsent.size() > max_unsent_bytes)
    close(x.id);
}

void port_bridge::exchange(int timeout_ms) {
  std::vector<pollfd> watched;
  watched.reserve(connections_.size() + entrances_.size());
  for (const auto& [inner, x] : connections_) {
    const auto reads = !x.has_ended && world_.unread_bytes(inner) < max_unread_bytes;
    const auto writes = x.has_ended || !x.unsent.empty();
    watched.push_back(
      {x.socket.get(), static_cast<short>((reads ? POLLIN : 0) | (writes ? POLLOUT : 0)), 0});
  }
  for (const auto& x : entrances_)
    watched.push_back({x.listener.socket.get(), POLLIN, 0});
  if (::poll(watched.data(), watched.size(), timeout_ms) <= 0)
    return;
  auto entry = watched.begin();
  for (auto at = connections_.begin(); at != connections_.end();) {
    auto& [inner, x] = *at++;
    const auto ready = (entry++)->revents;
    auto is_open = (ready & (POLLERR | POLLHUP)) == 0;
    if (is_open && (ready & POLLIN) != 0)
      is_open = receive(inner, x);
    if (is_open && (ready & POLLOUT) != 0) {
      const auto count = ::send(x.socket.get(), x.unsent.data(), x.unsent.size(), MSG_NOSIGNAL);
      is_open = count >= 0 || is_temporary_error();
      x.unsent.erase(0, static_cast<size_t>(std::max<ssize_t>(count, 0)));
      x.last_sent = steady_clock::now();
    }
    if (!is_open || (x.has_ended && x.unsent.empty()))
      close(inner);
  }
  for (const auto& x : entrances_)
    if ((entry++)->revents != 0)
      accept(x);
}

bool port_bridge::is_waiting_for_client() const {
  return std::ranges::any_of(connections_, [now = steady_clock::now()](const auto& x) {
    return x.second.unsent.size() > busy_client_bytes
           && now - x.second.last_sent < stalled_client_timeout;
  });
}

void port_bridge::accept(const entrance& at) {
  storage::file_descriptor socket{
    ::accept4(at.listener.socket.get(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC)};
  const auto host = at.host();
  if (!socket || host == 0
      || (at.is_private ? !is_from_this_process(socket.get())
                        : connections_.size() >= max_bridged_connections))
    return;
  const int yes = 1;
  ::setsockopt(socket.get(), IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
  connections_.emplace(
    world_.connect(simulated::host_address(host), at.port),
    connection{std::move(socket), at.adds_banner ? std::optional{banner_filter{}} : std::nullopt});
}

/// False if the client has closed the connection.
bool port_bridge::receive(uint32_t inner, connection& x) {
  std::array<char, size_t{64} * 1'024> buffer{};
  const auto count = ::recv(x.socket.get(), buffer.data(), buffer.size(), 0);
  if (count <= 0)
    return count < 0 && is_temporary_error();
  const std::string_view bytes{buffer.data(), static_cast<size_t>(count)};
  const auto sent = x.filter ? x.filter->from_client(bytes, world_.now_ms())
                             : banner_filter::request_bytes{std::string{bytes}};
  if (!sent.for_node.empty())
    world_.send(inner, sent.for_node);
  if (!sent.for_client.empty()) {
    x.unsent += sent.for_client;
    x.has_ended = true;
  }
  return true;
}

void port_bridge::close(uint32_t inner) {
  world_.close(inner);
  connections_.erase(inner);
}

} // namespace touchline::sandbox
