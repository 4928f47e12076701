// File descriptors that can make a thread wait. They exist only in this library. Files stay real.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

namespace touchline::guest {

/// Is told whenever a descriptor may have become ready.
class watcher {
public:
  virtual void notice() = 0;

protected:
  ~watcher() = default;
};

class descriptor {
public:
  descriptor() = default;
  descriptor(const descriptor&) = delete;
  descriptor& operator=(const descriptor&) = delete;
  virtual ~descriptor() = default;

  /// As poll(2) reports it. epoll uses the same bits.
  virtual uint32_t readiness() = 0;

  /// These never wait, and fail like read(2) and write(2).
  virtual ssize_t read(std::span<char> into);
  virtual ssize_t write(std::span<const char> bytes);

  /// Wakes the threads that wait for it, and tells its watchers.
  void changed();

  bool is_blocking = true;
  std::vector<watcher*> watchers;
};

/// Gives it a number that no file has. Of `flags`, only O_NONBLOCK counts. Returns -1 on failure.
int open_descriptor(std::shared_ptr<descriptor> x, int flags);

/// Null for a real file.
std::shared_ptr<descriptor> find_descriptor(int number);

template <class Kind>
std::shared_ptr<Kind> find_as(int number) {
  return std::dynamic_pointer_cast<Kind>(find_descriptor(number));
}

/// If they `may_wait` and the descriptor is blocking, they wait as read(2) and write(2) do.
ssize_t read_from(descriptor& x, std::span<char> into, bool may_wait = true);
ssize_t write_to(descriptor& x, std::span<const char> bytes, bool may_wait = true);

} // namespace touchline::guest
