// What a simulated process and the simulator say to each other. They take turns: the simulator
// sends input and `resume`, and the process sends its output and `idle`.
#pragma once

#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::simulated {

/// The descriptors that a simulated process inherits: its socket to the simulator, and the library
/// that it preloads.
inline constexpr int channel_descriptor = 3;
inline constexpr int library_descriptor = 4;

/// A socket takes no more while its peer has this many bytes to read.
inline constexpr int64_t socket_window_bytes = int64_t{256} * 1'024;

/// A socket tells its peer whenever this many bytes have been read.
inline constexpr int64_t consumed_report_bytes = socket_window_bytes / 4;

/// Host N has the address 127.0.1.N. On a real machine, that address cannot lead anywhere else.
inline constexpr uint32_t first_host_address = 0x7f'00'01'00;
inline constexpr uint32_t loopback_address = 0x7f'00'00'01;

/// The least time that a packet takes.
inline constexpr int64_t min_latency_us = 50;

/// Like a network card, a host takes packets in batches. That saves turns.
constexpr int64_t next_interrupt_us(int64_t arrival_us) {
  constexpr int64_t interval_us = 250;
  return (arrival_us + interval_us - 1) / interval_us * interval_us;
}

inline constexpr int64_t never = INT64_MAX;

/// The bits of a process's start options. See `world_options`.
inline constexpr int64_t quick_passwords_bit = 1;
inline constexpr int64_t real_data_bit = 2;

/// The comments name the use of `socket`, `first`, `second`, `third` and the bytes.
enum class frame_kind : uint32_t {
  /// To the process, once: its process id, its seed, and its start options.
  start,
  /// To the process: the time, until when nothing else happens, and the time of day at time 0.
  resume,
  /// To the simulator: the time, when to resume, and the last sync of a file.
  idle,
  /// To the simulator: the time at which the process exits.
  exit,
  /// To the process: a signal's number.
  signal,
  /// A socket, its port or 0, and its address. It is answered at once, with the port or 0.
  bind,
  /// A socket, the peer's port, and the peer's address or name as bytes. The answer has the local
  /// port.
  connect,
  /// To the process: a new socket, the socket that listens, the peer's address, and its port.
  accept,
  /// To the process: a socket, and its peer, which is in the same process. The simulator does not
  /// see their frames again.
  pair,
  /// The rest go from a socket to its peer.
  data,
  /// So many bytes have been read.
  consumed,
  /// The peer sends no more.
  shutdown,
  /// The peer is gone, or has refused the connection.
  close,
};

/// Times are in microseconds since the simulation began.
struct frame {
  frame_kind kind = frame_kind::idle;
  /// A process gives its own sockets odd numbers, and the simulator gives it even ones.
  uint32_t socket = 0;
  int64_t first = 0;
  int64_t second = 0;
  int64_t third = 0;
  /// So many bytes follow.
  uint64_t size = 0;
};

inline void append_frame(std::string& out, frame head, std::string_view bytes = {}) {
  head.size = bytes.size();
  out.append(reinterpret_cast<const char*>(&head), sizeof head).append(bytes);
}

/// Splits a stream into frames.
class frame_reader {
public:
  /// The bytes are valid until the next call.
  struct received {
    frame head;
    std::string_view bytes;
  };

  /// `read(buffer, size)` waits for input like read(2). Empty at the end of the stream.
  template <class Read>
  std::optional<received> next(Read read) {
    frame head;
    if (!fill(sizeof head, read))
      return std::nullopt;
    std::memcpy(&head, &buffer_[begin_], sizeof head);
    if (!fill(sizeof head + head.size, read))
      return std::nullopt;
    const std::string_view bytes{buffer_.data() + begin_ + sizeof head, head.size};
    begin_ += sizeof head + head.size;
    return received{head, bytes};
  }

private:
  template <class Read>
  bool fill(size_t wanted, Read& read) {
    constexpr size_t spare_bytes = size_t{64} * 1'024;
    if (end_ - begin_ >= wanted)
      return true;
    std::memmove(buffer_.data(), buffer_.data() + begin_, end_ - begin_);
    end_ -= begin_;
    begin_ = 0;
    if (buffer_.size() < wanted + spare_bytes)
      buffer_.resize(wanted + spare_bytes);
    while (end_ < wanted) {
      const auto count = read(&buffer_[end_], buffer_.size() - end_);
      if (count <= 0)
        return false;
      end_ += static_cast<size_t>(count);
    }
    return true;
  }

  std::string buffer_;
  size_t begin_ = 0;
  size_t end_ = 0;
};

} // namespace touchline::simulated
