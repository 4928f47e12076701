// Posts batches to an OpenTelemetry collector: OTLP over HTTP, with retries.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// What differs between traces and logs, which OTLP calls signals.
struct otlp_signal {
  /// Appended to the collector's address: "/v1/traces".
  std::string_view path;
  /// The field of a partial success that counts rejected items: "rejectedSpans".
  std::string_view rejected_field;
  /// For the log: "spans".
  std::string_view items;
};

/// One thread sends, and any thread may call `shut_down`.
class otlp_sender {
public:
  otlp_sender(std::string endpoint, const otlp_signal& signal);
  otlp_sender(const otlp_sender&) = delete;
  otlp_sender& operator=(const otlp_sender&) = delete;
  ~otlp_sender();

  /// Posts a request with `count` items, retries a few times, and returns how many were accepted.
  size_t send(const std::string& body, size_t count);

  /// Ends the retries, and gives requests one more second.
  void shut_down();

  /// Whether that second has passed.
  bool is_over();

private:
  class connection;

  void note(bool sent, const std::string& why);
  /// False if `shut_down` was called.
  bool pause(int64_t ms);

  const std::string endpoint_;
  const otlp_signal signal_;
  std::unique_ptr<connection> connection_;
  std::mutex mutex_;
  std::condition_variable ending_;
  /// Guarded by `mutex_`.
  std::optional<std::chrono::steady_clock::time_point> end_by_;
  /// The last batch was not accepted.
  bool failing_ = false;
  /// A partial success has been logged.
  bool told_rejected_ = false;
};

} // namespace touchline::nodes
