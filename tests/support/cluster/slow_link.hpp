// A way to a port of this machine that takes as long, and carries as little, as one between two
// continents, or nothing at all.
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <list>
#include <mutex>
#include <thread>

namespace touchline::testing {

/// In each direction.
struct link_shape {
  std::chrono::milliseconds delay{0};
  /// 0: no limit.
  size_t bytes_per_second = 0;
};

/// Passes on what comes to a port of its own, in threads.
class slow_link {
public:
  /// `to` is a port on loopback. Listens on `port`, or on one that is free.
  slow_link(uint16_t to, const link_shape& shape, uint16_t port = 0);
  slow_link(const slow_link&) = delete;
  slow_link& operator=(const slow_link&) = delete;
  ~slow_link();

  uint16_t port() const noexcept { return port_; }

  /// Nothing passes any more, and nobody is told, until it does again.
  void swallow(bool everything) { swallows_ = everything; }

private:
  void accept_all();
  void carry(int from, int to);

  uint16_t to_;
  link_shape shape_;
  uint16_t port_ = 0;
  int listener_ = -1;
  std::atomic<bool> ends_ = false;
  std::atomic<bool> swallows_ = false;
  std::mutex mutex_;
  std::list<std::thread> threads_;
  std::thread acceptor_;
};

} // namespace touchline::testing
