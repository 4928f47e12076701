// Sockets, pipes and host names. There is only TCP over IPv4. A Unix socket can listen, but nobody
// reaches it.
#include "nodes/simulation/guest/real_calls.hpp"
#include "nodes/simulation/guest/scheduler.hpp"
#include "nodes/simulation/guest/stream.hpp"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <vector>

namespace touchline::guest {

namespace {

/// Host names get addresses from here on. They look public, because programs refuse private ones,
/// but only this library sees them.
constexpr uint32_t first_named_address = 0x0b'00'00'01;

std::vector<std::string>& resolved_names() {
  static auto* const names = new std::vector<std::string>;
  return *names;
}

std::string address_text(uint32_t address) {
  std::array<char, INET_ADDRSTRLEN> text{};
  const in_addr raw{htonl(address)};
  return ::inet_ntop(AF_INET, &raw, text.data(), text.size());
}

uint32_t resolve_name(const std::string& name) {
  if (in_addr raw{}; ::inet_pton(AF_INET, name.c_str(), &raw) == 1)
    return ntohl(raw.s_addr);
  if (name == "localhost")
    return simulated::loopback_address;
  auto& names = resolved_names();
  if (std::ranges::find(names, name) == names.end())
    names.push_back(name);
  return first_named_address
         + static_cast<uint32_t>(std::ranges::find(names, name) - names.begin());
}

std::string host_at(uint32_t address) {
  const auto index = address - first_named_address;
  return index < resolved_names().size() ? resolved_names()[index] : address_text(address);
}

endpoint to_endpoint(const sockaddr_in& x) {
  return {ntohl(x.sin_addr.s_addr), ntohs(x.sin_port)};
}

int copy_endpoint(endpoint x, void* out, socklen_t* size) {
  if (!out)
    return 0;
  const sockaddr_in address{AF_INET, htons(x.port), {htonl(x.address)}, {}};
  std::memcpy(out, &address, std::min<size_t>(*size, sizeof address));
  *size = sizeof address;
  return 0;
}

int open_pair(int* numbers, int flags) {
  auto [one, other] = stream::make_pair();
  numbers[0] = open_descriptor(std::move(one), flags);
  numbers[1] = open_descriptor(std::move(other), flags);
  return numbers[0] < 0 || numbers[1] < 0 ? -1 : 0;
}

} // namespace

// -- names ----------------------------------------------------------------------------------------

TOUCHLINE_REPLACE(int, getaddrinfo, const char* name, const char* service, const addrinfo* hints,
                  addrinfo** out) {
  if ((hints && hints->ai_family == AF_INET6) || (name && std::strchr(name, ':')))
    return EAI_NONAME;
  addrinfo numeric{};
  numeric.ai_flags = AI_NUMERICHOST | (hints ? hints->ai_flags & AI_PASSIVE : 0);
  numeric.ai_family = AF_INET;
  numeric.ai_socktype = SOCK_STREAM;
  const auto is_name = name && !(hints && (hints->ai_flags & AI_NUMERICHOST) != 0);
  const auto address = is_name ? address_text(resolve_name(name)) : "";
  return TOUCHLINE_REAL(getaddrinfo)(is_name ? address.c_str() : name, service, &numeric, out);
}

TOUCHLINE_REPLACE(int, getnameinfo, const sockaddr* address, socklen_t size, char* host,
                  socklen_t host_size, char* service, socklen_t service_size, int flags) {
  return TOUCHLINE_REAL(getnameinfo)(address, size, host, host_size, service, service_size,
                                     flags | NI_NUMERICHOST);
}

TOUCHLINE_REPLACE(int, getifaddrs, ifaddrs** out) {
  *out = nullptr;
  return 0;
}

// -- opening --------------------------------------------------------------------------------------

TOUCHLINE_REPLACE(int, socket, int family, int type, int /*protocol*/) {
  if (family != AF_INET && family != AF_UNIX)
    return fail(EAFNOSUPPORT);
  return open_descriptor(std::make_shared<stream>(), type);
}

TOUCHLINE_REPLACE(int, socketpair, int /*family*/, int type, int /*protocol*/, int* numbers) {
  return open_pair(numbers, type);
}

TOUCHLINE_REPLACE(int, pipe, int* numbers) {
  return open_pair(numbers, 0);
}

TOUCHLINE_REPLACE(int, pipe2, int* numbers, int flags) {
  return open_pair(numbers, flags);
}

TOUCHLINE_REPLACE(int, bind, int number, const sockaddr_in* address, socklen_t /*size*/) {
  const auto x = find_as<stream>(number);
  if (!x)
    return fail(ENOTSOCK);
  if (address->sin_family == AF_INET)
    x->local = to_endpoint(*address);
  return x->listen() ? 0 : fail(EADDRINUSE);
}

TOUCHLINE_REPLACE(int, listen, int number, int /*backlog*/) {
  const auto x = find_as<stream>(number);
  return x && x->listen() ? 0 : fail(EINVAL);
}

TOUCHLINE_REPLACE(int, accept4, int number, void* address, socklen_t* size, int flags) {
  const auto x = find_as<stream>(number);
  if (!x || x->current_stage() != stream::stage::listening)
    return fail(EINVAL);
  while (x->backlog.empty() && x->is_blocking)
    wait_for(x.get());
  if (x->backlog.empty())
    return fail(EAGAIN);
  auto accepted = std::move(x->backlog.front());
  x->backlog.pop_front();
  copy_endpoint(accepted->remote, address, size);
  return open_descriptor(std::move(accepted), flags);
}

TOUCHLINE_REPLACE(int, accept, int number, void* address, socklen_t* size) {
  return simulated_accept4(number, address, size, 0);
}

TOUCHLINE_REPLACE(int, connect, int number, const sockaddr_in* address, socklen_t /*size*/) {
  // As long as Linux repeats a SYN.
  constexpr int64_t timeout_ns = 127 * ns_per_second;
  const auto x = find_as<stream>(number);
  if (!x || x->current_stage() != stream::stage::fresh)
    return fail(x ? EISCONN : ENOTSOCK);
  if (address->sin_family != AF_INET)
    return fail(ECONNREFUSED);
  x->remote = to_endpoint(*address);
  x->local.address = simulated::loopback_address;
  x->connect(host_at(x->remote.address));
  if (!x->is_blocking)
    return fail(EINPROGRESS);
  for (const auto end_ns = now_ns() + timeout_ns; x->current_stage() == stream::stage::connecting;)
    if (!wait_for(x.get(), end_ns))
      return fail(ETIMEDOUT);
  return x->current_stage() == stream::stage::connected ? 0 : fail(ECONNREFUSED);
}

TOUCHLINE_REPLACE(int, shutdown, int number, int how) {
  const auto x = find_as<stream>(number);
  if (x && how != SHUT_RD)
    x->shut_down();
  // That ends the wait of a thread that reads, as on Linux.
  if (x && how != SHUT_WR)
    x->end_input();
  return x ? 0 : fail(ENOTSOCK);
}

// -- options --------------------------------------------------------------------------------------

TOUCHLINE_REPLACE(int, getsockname, int number, void* address, socklen_t* size) {
  const auto x = find_as<stream>(number);
  return x ? copy_endpoint(x->local, address, size) : fail(ENOTSOCK);
}

TOUCHLINE_REPLACE(int, getpeername, int number, void* address, socklen_t* size) {
  const auto x = find_as<stream>(number);
  if (!x || x->current_stage() != stream::stage::connected)
    return fail(x ? ENOTCONN : ENOTSOCK);
  return copy_endpoint(x->remote, address, size);
}

TOUCHLINE_REPLACE(int, setsockopt, int number, int, int, const void*, socklen_t) {
  return find_as<stream>(number) ? 0 : fail(ENOTSOCK);
}

TOUCHLINE_REPLACE(int, getsockopt, int number, int level, int option, int* out, socklen_t* size) {
  const auto x = find_as<stream>(number);
  if (!x || level != SOL_SOCKET || *size < sizeof *out)
    return fail(x ? ENOPROTOOPT : ENOTSOCK);
  if (option == SO_ERROR)
    *out = x->current_stage() == stream::stage::refused ? ECONNREFUSED : 0;
  else if (option == SO_SNDBUF || option == SO_RCVBUF)
    *out = simulated::socket_window_bytes;
  else if (option == SO_TYPE)
    *out = SOCK_STREAM;
  else
    return fail(ENOPROTOOPT);
  *size = sizeof *out;
  return 0;
}

// -- data -----------------------------------------------------------------------------------------

TOUCHLINE_REPLACE(ssize_t, recv, int number, char* buffer, size_t size, int flags) {
  const auto x = find_as<stream>(number);
  if (!x)
    return fail(ENOTSOCK);
  if ((flags & MSG_PEEK) != 0)
    return x->peek({buffer, size});
  return read_from(*x, {buffer, size}, (flags & MSG_DONTWAIT) == 0);
}

TOUCHLINE_REPLACE(ssize_t, __recv_chk, int number, char* buffer, size_t size, size_t, int flags) {
  return simulated_recv(number, buffer, size, flags);
}

TOUCHLINE_REPLACE(ssize_t, recvfrom, int number, char* buffer, size_t size, int flags,
                  void* address, socklen_t* address_size) {
  if (const auto x = find_as<stream>(number))
    copy_endpoint(x->remote, address, address_size);
  return simulated_recv(number, buffer, size, flags);
}

TOUCHLINE_REPLACE(ssize_t, recvmsg, int number, msghdr* message, int flags) {
  message->msg_flags = 0;
  message->msg_controllen = 0;
  // A stream may always return less than there is room for.
  for (const auto& part : std::span{message->msg_iov, message->msg_iovlen})
    if (part.iov_len > 0)
      return simulated_recv(number, static_cast<char*>(part.iov_base), part.iov_len, flags);
  return 0;
}

TOUCHLINE_REPLACE(ssize_t, send, int number, const char* bytes, size_t size, int flags) {
  const auto x = find_as<stream>(number);
  return x ? write_to(*x, {bytes, size}, (flags & MSG_DONTWAIT) == 0) : fail(ENOTSOCK);
}

TOUCHLINE_REPLACE(ssize_t, sendto, int number, const char* bytes, size_t size, int flags,
                  const void* /*address*/, socklen_t /*address_size*/) {
  return simulated_send(number, bytes, size, flags);
}

TOUCHLINE_REPLACE(ssize_t, sendmsg, int number, const msghdr* message, int flags) {
  std::string bytes;
  for (const auto& part : std::span{message->msg_iov, message->msg_iovlen})
    bytes.append(static_cast<const char*>(part.iov_base), part.iov_len);
  return simulated_send(number, bytes.data(), bytes.size(), flags);
}

} // namespace touchline::guest
