#include "nodes/cluster/peers/buffered_socket.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <cstring>
#include <utility>

namespace touchline::cluster {

using caf::io::network::rw_state;
using caf::policy::tcp;

rw_state buffered_socket::read_ahead::read_some(size_t& count,
                                                caf::io::network::native_socket socket, void* into,
                                                size_t wanted) {
  constexpr size_t buffer_bytes = size_t{32} << 10;
  count = 0;
  if (begin_ == end_) {
    if (std::exchange(is_drained_, false))
      return rw_state::success;
    if (wanted >= buffer_bytes)
      return tcp::read_some(count, socket, into, wanted);
    buffer_.resize(buffer_bytes);
    begin_ = end_ = 0;
    if (tcp::read_some(end_, socket, buffer_.data(), buffer_bytes) != rw_state::success)
      return rw_state::failure;
    is_drained_ = end_ > 0 && end_ < buffer_bytes;
  }
  count = std::min(wanted, end_ - begin_);
  std::memcpy(into, buffer_.data() + begin_, count);
  begin_ += count;
  return rw_state::success;
}

buffered_socket::buffered_socket(caf::io::network::default_multiplexer& owner,
                                 caf::io::network::native_socket socket, unsent_list& unsent)
  : scribe{caf::io::network::conn_hdl_from_socket(socket)},
    stream_{owner, socket},
    unsent_{unsent} {}

void buffered_socket::configure_read(caf::io::receive_policy::config config) {
  stream_.configure_read(config);
  if (!std::exchange(is_started_, true))
    stream_.start(this);
}

void buffered_socket::flush() {
  if (!wr_buf().empty() && !std::exchange(is_listed_, true))
    unsent_.emplace_back(this);
}

void buffered_socket::send_now() {
  is_listed_ = false;
  auto& bytes = wr_buf();
  if (bytes.empty())
    return;
  // CAF meets an error again when it sends the rest, and handles it.
  if (stream_.may_send_directly())
    if (const auto sent = ::send(stream_.fd(), bytes.data(), bytes.size(), MSG_NOSIGNAL); sent > 0)
      bytes.erase(bytes.begin(), bytes.begin() + sent);
  stream_.flush(this);
}

void buffered_socket::graceful_shutdown() {
  send_now();
  stream_.graceful_shutdown();
  detach(&stream_.backend(), false);
}

std::string buffered_socket::addr() const {
  auto found = caf::io::network::remote_addr_of_fd(stream_.fd());
  return found ? std::move(*found) : std::string{};
}

uint16_t buffered_socket::port() const {
  const auto found = caf::io::network::remote_port_of_fd(stream_.fd());
  return found ? *found : uint16_t{0};
}

} // namespace touchline::cluster
