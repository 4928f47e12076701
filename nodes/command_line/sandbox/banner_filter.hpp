// Adds the sandbox's banner to the page that a browser requests over one HTTP connection.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::sandbox {

/// A request or response with a longer head is passed on unchanged.
inline constexpr size_t max_filtered_head_bytes = size_t{64} * 1'024;

/// A larger page is passed on without a banner.
inline constexpr size_t max_filtered_page_bytes = size_t{8} << 20U;

/// It asks the node to close the connection after one response, so it never has to find the start
/// of a second request.
class banner_filter {
public:
  struct request_bytes {
    std::string for_node;
    /// If not empty, it is the whole response, and the node is not asked.
    std::string for_client = {};
  };

  request_bytes from_client(std::string_view bytes, int64_t now_ms);

  /// Returns the bytes for the client. A page is held back until the node `has_ended` it.
  std::string from_node(std::string_view bytes, bool has_ended, int64_t now_ms);

private:
  std::string request_;
  std::string response_;
  bool is_request_sent_ = false;
  bool may_be_page_ = false;
};

} // namespace touchline::sandbox
