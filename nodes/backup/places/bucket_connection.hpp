// Signed requests to an S3-compatible store, with retries.
#pragma once

#include "nodes/backup/backup_error.hpp"
#include "nodes/backup/places/bucket_settings.hpp"

#include <cstdint>
#include <cstdio>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// A request is tried this often after 5xx, 429 or a lost connection.
inline constexpr int max_bucket_attempts = 6;
/// The pause before the first retry. It doubles each time, and up to half is added at random.
inline constexpr std::int64_t first_bucket_pause_ms = 250;
/// The longest pause that a store can ask for with Retry-After.
inline constexpr std::int64_t max_bucket_pause_ms = 30'000;
/// An attempt fails when it takes this long to connect, or transfers nothing for this long.
inline constexpr long bucket_connect_timeout_ms = 10'000;
inline constexpr long bucket_stall_timeout_ms = 60'000;

struct bucket_request {
  /// For messages: "read", "list", "write" or "delete".
  const char* action = "read";
  const char* method = "GET";
  /// The object's name without the prefix; empty for a request to the bucket itself.
  std::string object = {};
  /// Encoded, with its parameters in the order in which they are signed.
  std::string query = {};
  std::vector<std::string> headers = {};
  /// As in HTTP: "0-9".
  std::string range = {};
  /// A file to upload.
  std::FILE* body = nullptr;
  std::uint64_t body_bytes = 0;
  /// Called before each attempt, to discard what an earlier one received.
  std::function<void()> restart = [] {};
  /// Takes the body of a successful answer; false ends the request.
  std::function<bool(std::string_view)> receive = [](std::string_view) { return true; };
};

struct bucket_failure {
  /// HTTP status; 0 if there was no complete answer.
  long status = 0;
  backup_error error;
};

/// What a caller sees of requests while they run.
struct bucket_hooks {
  /// Asked at least once a second; true ends the request.
  std::function<bool()> stop = [] { return false; };
  std::function<void()> on_retry = [] {};
  /// A deletion has only hidden an object, because the bucket keeps old versions.
  std::function<void()> on_delete_marker = [] {};
};

/// What to tell the operator after `on_delete_marker`.
std::string delete_marker_warning(const std::string& place);

/// Percent-encodes everything but letters, digits and "-._~".
std::string url_encoded(const std::string& text);

/// Requests are signed by libcurl (AWS Signature Version 4). For one thread at a time.
class bucket_connection {
public:
  bucket_connection(bucket_settings settings, bucket_hooks hooks);

  const bucket_settings& settings() const noexcept { return settings_; }
  bool is_stopped() const { return hooks_.stop(); }

  tl::expected<void, bucket_failure> perform(const bucket_request& what);

private:
  struct outcome;

  outcome attempt(const bucket_request& what);
  bool wait_before_retry(int attempts, std::int64_t asked_ms) const;
  bucket_failure describe(const bucket_request& what, const outcome& x, int attempts) const;

  bucket_settings settings_;
  bucket_hooks hooks_;
  std::unique_ptr<void, void (*)(void*)> curl_;
};

} // namespace touchline::nodes
