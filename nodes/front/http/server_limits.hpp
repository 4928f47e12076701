// What clients may do to a server of HTTP.
#pragma once

#include <cstddef>
#include <cstdint>

namespace touchline::front {

/// Large uploads and downloads that the server holds in memory together; 429 beyond it.
inline constexpr size_t max_large_transfer_bytes = size_t{512} << 20;

/// A large upload or download gets one more millisecond for so many bytes.
inline constexpr size_t slowest_transfer_bytes_per_ms = 32;

/// Connections that a full server accepts to learn their shares, and how long each may be silent.
inline constexpr size_t max_spare_connections = 64;
inline constexpr int64_t spare_connection_ms = 2'000;

/// Bounds of what clients may do to a server. Times are in milliseconds.
struct server_limits {
  /// Connections at the same time; one more displaces one of a larger share, or gets 503.
  size_t connections = 1'024;
  /// The request line and the headers of a request, in bytes; 431 beyond it.
  size_t header_bytes = 16 * 1'024;
  /// The body of a request; 413 beyond it. A message has at most a mebibyte in Protobuf's form.
  size_t body_bytes = size_t{2} << 20;
  /// For a connection without a request, and for TLS to be established: longer than load balancers
  /// keep a connection, which is a minute, so that none sends a request into one that is closing.
  int64_t idle_ms = 75'000;
  /// From a request's first byte to its last; 408 beyond it.
  int64_t request_ms = 15'000;
  /// For a response to be taken.
  int64_t response_ms = 15'000;
};

} // namespace touchline::front
