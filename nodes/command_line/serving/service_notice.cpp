#include "nodes/command_line/serving/service_notice.hpp"

#include "actors/runtime/time/clock.hpp"

#include <charconv>
#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <string_view>
#include <utility>

#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace touchline::nodes {

namespace {

std::string_view variable(const char* name) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): called before any thread is started.
  const auto* value = std::getenv(name);
  return value ? value : "";
}

int64_t number_in(const char* name) {
  auto text = variable(name);
  int64_t value = 0;
  auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  return error == std::errc{} && end == text.data() + text.size() ? value : 0;
}

/// A socket whose datagrams go to `path`; a path that begins with @ stands for one that is in no
/// file system. -1 when nobody is there.
int connect_to(std::string_view path) {
  sockaddr_un to{};
  to.sun_family = AF_UNIX;
  if (path.empty() || path.size() >= sizeof to.sun_path)
    return -1;
  std::memcpy(to.sun_path, path.data(), path.size());
  if (path.front() == '@')
    to.sun_path[0] = '\0';
  const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size());
  const auto out = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (out >= 0 && ::connect(out, reinterpret_cast<const sockaddr*>(&to), size) == 0)
    return out;
  if (out >= 0)
    ::close(out);
  return -1;
}

} // namespace

bool runs_as_service() {
  return !variable("NOTIFY_SOCKET").empty();
}

service_notice::service_notice() : socket_{connect_to(variable("NOTIFY_SOCKET"))} {
  // The watchdog may be another process's.
  const auto whose = number_in("WATCHDOG_PID");
  // Two signs of life in the time in which one has to come.
  constexpr int64_t half_ms_us = 2'000;
  if (whose == 0 || whose == ::getpid())
    interval_ms_ = number_in("WATCHDOG_USEC") / half_ms_us;
}

service_notice::~service_notice() {
  if (socket_ >= 0)
    ::close(socket_);
}

void service_notice::look(bool is_ready, bool is_well) {
  if (socket_ < 0)
    return;
  if (is_ready && !std::exchange(said_ready_, true))
    say("READY=1");
  const auto now = actors::system_clock().steady_ms();
  if (!said_ready_ || interval_ms_ == 0 || !is_well || now - said_ms_ < interval_ms_)
    return;
  said_ms_ = now;
  say("WATCHDOG=1");
}

void service_notice::say(const std::string& state) const {
  if (socket_ >= 0)
    ::send(socket_, state.data(), state.size(), MSG_NOSIGNAL);
}

} // namespace touchline::nodes
