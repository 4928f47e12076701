// HTTP/1.1 on sockets: reads requests within bounds, hands them on, writes responses. Boost.Beast
// is known to its source and to http_reading.hpp.
#pragma once

#include "messages/runtime/error.hpp"
#include "nodes/configuration/host_port.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/server_limits.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>

namespace touchline::front {

struct server_options {
  /// A port of 0 is any that is free.
  nodes::host_port listen{"127.0.0.1", 8'080};
  /// In PEM format; without them there is no TLS.
  std::filesystem::path certificate;
  std::filesystem::path key;
  /// How often it is looked whether somebody has replaced them, in milliseconds.
  int64_t certificate_look_ms = 60'000;
  server_limits limits;
  /// The largest body for a request, without its body, whose Content-Length is beyond
  /// `limits.body_bytes`; 0 for no more than that. Must be thread safe. May be empty.
  std::function<size_t(const http_request&)> upload_limit = {};
  /// The share of a request, and so of its connection. Must be thread safe. If it is
  /// empty, a full server refuses every new connection.
  std::function<actors::share_key(const http_request&)> share_of = {};
  /// Threads that serve connections. For a gateway, 0 is as many as its node has workers.
  size_t threads = 0;
};

/// What a server has seen. Grows, but for `open`.
struct server_statistics {
  uint64_t open = 0;
  uint64_t accepted = 0;
  /// For want of room.
  uint64_t turned_away = 0;
  uint64_t timed_out = 0;
  /// Requests that could not be read.
  uint64_t malformed = 0;
  /// Closed to make room for another share.
  uint64_t displaced = 0;
};

/// Listens on one address, and serves its connections on threads of its own.
class http_server {
public:
  /// Listens at once. One sentence when the address is not to be had or a file is unusable.
  static tl::expected<std::unique_ptr<http_server>, refusal> start(const server_options& options,
                                                                   request_handler handler);

  http_server() = default;
  http_server(const http_server&) = delete;
  http_server& operator=(const http_server&) = delete;
  virtual ~http_server() = default;

  /// Where it listens.
  virtual uint16_t port() const noexcept = 0;

  /// Takes no new connection, ends those that ask nothing, and waits for the others to get their
  /// response, for at most `timeout_ms`. False when it did not come.
  virtual bool drain(int64_t timeout_ms) = 0;

  /// Ends every connection. The handler is not called any more when this returns; a response that
  /// comes later goes nowhere, and may come as long as the server exists.
  virtual void stop() = 0;

  /// Shows the certificate that its file has now to whoever connects from here on. One sentence
  /// when the files are unusable: then it shows the one that it had. The server does so itself when
  /// they have changed.
  virtual tl::expected<void, refusal> reload_certificate() = 0;

  virtual server_statistics statistics() const = 0;
};

} // namespace touchline::front
