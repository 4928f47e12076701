#include "nodes/simulation/guest/descriptor.hpp"

#include "nodes/simulation/guest/real_calls.hpp"
#include "nodes/simulation/guest/scheduler.hpp"

#include <fcntl.h>
#include <net/if.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <cstdarg>
#include <utility>

namespace touchline::guest {

namespace {

/// By number. It is never destroyed, because other threads may use it while the process exits.
constinit std::vector<std::shared_ptr<descriptor>>* open_descriptors = nullptr;

int place_descriptor(long number, std::shared_ptr<descriptor> x) {
  if (number < 0)
    return -1;
  if (!open_descriptors)
    open_descriptors = new std::vector<std::shared_ptr<descriptor>>;
  const auto index = static_cast<size_t>(number);
  if (index >= open_descriptors->size())
    open_descriptors->resize(index + 1);
  (*open_descriptors)[index] = std::move(x);
  return static_cast<int>(number);
}

int control_descriptor(int number, int command, long argument) {
  auto x = find_descriptor(number);
  if (x && command == F_GETFL)
    return O_RDWR | (x->is_blocking ? 0 : O_NONBLOCK);
  if (x && command == F_SETFL) {
    x->is_blocking = (argument & O_NONBLOCK) == 0;
    return 0;
  }
  // A lock on a file is held by another process, which runs only while this one waits.
  while (command == F_SETLKW) {
    const auto result = system_call(SYS_fcntl, number, F_SETLK, argument);
    if (result == 0 || (errno != EAGAIN && errno != EACCES))
      return static_cast<int>(result);
    sleep_until(now_ns() + ns_per_ms);
  }
  const auto result = system_call(SYS_fcntl, number, command, argument);
  if (x && (command == F_DUPFD || command == F_DUPFD_CLOEXEC))
    return place_descriptor(result, std::move(x));
  return static_cast<int>(result);
}

} // namespace

ssize_t descriptor::read(std::span<char> /*into*/) {
  return fail(EINVAL);
}

ssize_t descriptor::write(std::span<const char> /*bytes*/) {
  return fail(EINVAL);
}

void descriptor::changed() {
  wake(this);
  for (auto* x : watchers)
    x->notice();
}

int open_descriptor(std::shared_ptr<descriptor> x, int flags) {
  x->is_blocking = (flags & O_NONBLOCK) == 0;
  // With O_PATH, a function that has not been replaced fails instead of doing the wrong thing.
  return place_descriptor(system_call(SYS_openat, AT_FDCWD, "/", O_PATH | O_CLOEXEC), std::move(x));
}

std::shared_ptr<descriptor> find_descriptor(int number) {
  const auto index = static_cast<size_t>(number);
  return open_descriptors && index < open_descriptors->size() ? (*open_descriptors)[index]
                                                              : nullptr;
}

ssize_t read_from(descriptor& x, std::span<char> into, bool may_wait) {
  for (;; wait_for(&x))
    if (const auto count = x.read(into);
        count >= 0 || errno != EAGAIN || !may_wait || !x.is_blocking)
      return count;
}

ssize_t write_to(descriptor& x, std::span<const char> bytes, bool may_wait) {
  if (!may_wait || !x.is_blocking)
    return x.write(bytes);
  for (auto left = bytes; !left.empty();) {
    const auto count = x.write(left);
    if (count >= 0)
      left = left.subspan(static_cast<size_t>(count));
    else if (errno == EAGAIN)
      wait_for(&x);
    else
      return -1;
  }
  return std::ssize(bytes);
}

TOUCHLINE_REPLACE(ssize_t, read, int number, char* buffer, size_t size) {
  const auto x = find_descriptor(number);
  return x ? read_from(*x, {buffer, size}) : system_call(SYS_read, number, buffer, size);
}

TOUCHLINE_REPLACE(ssize_t, __read_chk, int number, char* buffer, size_t size, size_t /*room*/) {
  return simulated_read(number, buffer, size);
}

TOUCHLINE_REPLACE(ssize_t, write, int number, const char* bytes, size_t size) {
  const auto x = find_descriptor(number);
  return x ? write_to(*x, {bytes, size}) : system_call(SYS_write, number, bytes, size);
}

TOUCHLINE_REPLACE(int, close, int number) {
  if (const auto kept_until_removed = find_descriptor(number))
    place_descriptor(number, nullptr);
  return static_cast<int>(system_call(SYS_close, number));
}

TOUCHLINE_REPLACE(int, dup, int number) {
  return control_descriptor(number, F_DUPFD, 0);
}

TOUCHLINE_REPLACE(int, fcntl, int number, int command, ...) {
  va_list arguments;
  va_start(arguments, command);
  const auto argument = va_arg(arguments, long);
  va_end(arguments);
  return control_descriptor(number, command, argument);
}

[[gnu::visibility("default"), gnu::alias("fcntl")]] int simulated_fcntl64(int, int,
                                                                          ...) __asm__("fcntl64");

TOUCHLINE_REPLACE(int, ioctl, int number, unsigned long request, ...) {
  va_list arguments;
  va_start(arguments, request);
  auto* argument = va_arg(arguments, void*);
  va_end(arguments);
  const auto x = find_descriptor(number);
  if (!x)
    return static_cast<int>(system_call(SYS_ioctl, number, request, argument));
  if (request == FIONBIO)
    x->is_blocking = *static_cast<int*>(argument) == 0;
  else if (request == SIOCGIFCONF)
    static_cast<ifconf*>(argument)->ifc_len = 0;
  else
    return fail(ENOTTY);
  return 0;
}

} // namespace touchline::guest
