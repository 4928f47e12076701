#include "tests/support/cluster/slow_link.hpp"

#include <algorithm>
#include <array>
#include <condition_variable>
#include <deque>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace touchline::testing {

namespace {

using std::chrono::steady_clock;

constexpr int look_ms = 50;

/// What routers on the way would hold.
constexpr size_t held_bytes = size_t{64} << 10;

sockaddr_in on_loopback(uint16_t port) {
  sockaddr_in where{};
  where.sin_family = AF_INET;
  where.sin_port = htons(port);
  where.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return where;
}

int open_socket() {
  auto descriptor = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  int on = 1;
  // Little waits within this machine: what does is on its way already.
  int little = 32 << 10;
  ::setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  ::setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  ::setsockopt(descriptor, SOL_SOCKET, SO_RCVBUF, &little, sizeof little);
  ::setsockopt(descriptor, SOL_SOCKET, SO_SNDBUF, &little, sizeof little);
  return descriptor;
}

/// Both ends of one connection, closed when nobody carries between them any more.
struct connection {
  int one = -1;
  int other = -1;
  ~connection() {
    ::close(one);
    ::close(other);
  }
};

/// The bytes on their way in one direction.
class way {
public:
  explicit way(const link_shape& shape) : shape_{shape} {}

  /// Waits while the way is full.
  void enter(std::string bytes) {
    std::unique_lock guard{mutex_};
    auto room
      = held_bytes + shape_.bytes_per_second * static_cast<size_t>(shape_.delay.count()) / 1'000;
    changed_.wait(guard, [&] { return held_ < room || ended_; });
    held_ += bytes.size();
    bytes_.emplace_back(steady_clock::now() + shape_.delay, std::move(bytes));
    changed_.notify_all();
  }

  void end() {
    std::lock_guard guard{mutex_};
    ended_ = true;
    changed_.notify_all();
  }

  /// Empty when no more comes.
  std::string leave() {
    std::unique_lock guard{mutex_};
    changed_.wait(guard, [&] { return !bytes_.empty() || ended_; });
    if (bytes_.empty())
      return {};
    auto [due, out] = std::move(bytes_.front());
    bytes_.pop_front();
    guard.unlock();
    next_ = std::max(next_, due);
    std::this_thread::sleep_until(next_);
    if (shape_.bytes_per_second > 0)
      next_ += std::chrono::microseconds{out.size() * 1'000'000 / shape_.bytes_per_second};
    guard.lock();
    held_ -= out.size();
    changed_.notify_all();
    return out;
  }

private:
  link_shape shape_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::pair<steady_clock::time_point, std::string>> bytes_;
  size_t held_ = 0;
  bool ended_ = false;
  steady_clock::time_point next_;
};

bool write_all(int to, const std::string& bytes) {
  for (size_t at = 0; at < bytes.size();) {
    auto n = ::send(to, bytes.data() + at, bytes.size() - at, MSG_NOSIGNAL);
    if (n <= 0)
      return false;
    at += static_cast<size_t>(n);
  }
  return true;
}

} // namespace

slow_link::slow_link(uint16_t to, const link_shape& shape, uint16_t port)
  : to_{to},
    shape_{shape},
    listener_{open_socket()} {
  auto where = on_loopback(port);
  socklen_t size = sizeof where;
  auto* generic = reinterpret_cast<sockaddr*>(&where);
  if (::bind(listener_, generic, sizeof where) != 0 || ::listen(listener_, SOMAXCONN) != 0
      || ::getsockname(listener_, generic, &size) != 0)
    throw std::runtime_error{"a slow link cannot listen on port " + std::to_string(port)};
  port_ = ntohs(where.sin_port);
  acceptor_ = std::thread{[this] { accept_all(); }};
}

slow_link::~slow_link() {
  ends_ = true;
  acceptor_.join();
  for (auto& x : threads_)
    x.join();
  ::close(listener_);
}

void slow_link::accept_all() {
  while (!ends_) {
    pollfd entry{listener_, POLLIN, 0};
    if (::poll(&entry, 1, look_ms) <= 0)
      continue;
    auto both = std::make_shared<connection>();
    both->one = ::accept4(listener_, nullptr, nullptr, SOCK_CLOEXEC);
    both->other = open_socket();
    auto where = on_loopback(to_);
    if (::connect(both->other, reinterpret_cast<sockaddr*>(&where), sizeof where) != 0)
      continue;
    threads_.emplace_back([this, both] { carry(both->one, both->other); });
    threads_.emplace_back([this, both] { carry(both->other, both->one); });
  }
}

void slow_link::carry(int from, int to) {
  way between{shape_};
  std::thread writer{[&] {
    for (auto bytes = between.leave(); !bytes.empty(); bytes = between.leave())
      if (!write_all(to, bytes))
        break;
    between.end();
    ::shutdown(to, SHUT_RDWR);
    ::shutdown(from, SHUT_RDWR);
  }};
  std::array<char, 8'192> buffer{};
  while (!ends_) {
    pollfd entry{from, POLLIN, 0};
    if (swallows_ || ::poll(&entry, 1, look_ms) == 0) {
      if (swallows_)
        std::this_thread::sleep_for(std::chrono::milliseconds{look_ms});
      continue;
    }
    auto n = ::recv(from, buffer.data(), buffer.size(), 0);
    if (n <= 0)
      break;
    between.enter({buffer.data(), static_cast<size_t>(n)});
  }
  between.end();
  writer.join();
}

} // namespace touchline::testing
