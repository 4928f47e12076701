#include "nodes/simulation/guest/channel.hpp"

#include "nodes/simulation/guest/real_calls.hpp"

#include <sys/socket.h>

namespace touchline::guest {

namespace {

struct channel_buffers {
  std::string posted;
  simulated::frame_reader input;
};

/// Never destroyed, because sockets are closed while the process exits.
channel_buffers& buffers() {
  static auto* const instance = new channel_buffers;
  return *instance;
}

[[noreturn]] void end_without_simulator() {
  std::_Exit(1);
}

} // namespace

void post(const frame& head, std::string_view bytes) {
  append_frame(buffers().posted, head, bytes);
}

bool has_posted() {
  return !buffers().posted.empty();
}

void flush() {
  for (std::string_view left = buffers().posted; !left.empty();) {
    const auto count = system_call(SYS_sendto, simulated::channel_descriptor, left.data(),
                                   left.size(), MSG_NOSIGNAL);
    if (count >= 0)
      left.remove_prefix(static_cast<size_t>(count));
    else if (errno != EINTR)
      end_without_simulator();
  }
  buffers().posted.clear();
}

simulated::frame_reader::received receive() {
  flush();
  const auto next = buffers().input.next([](char* buffer, size_t size) {
    for (;;)
      if (const auto count = system_call(SYS_read, simulated::channel_descriptor, buffer, size);
          count >= 0 || errno != EINTR)
        return count;
  });
  if (!next)
    end_without_simulator();
  return *next;
}

} // namespace touchline::guest
