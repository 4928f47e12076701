// A text that does not change any more, for clients that take it compressed.
#pragma once

#include "nodes/front/http/http_message.hpp"

#include <cstddef>
#include <mutex>
#include <string>
#include <string_view>

namespace touchline::front {

/// Texts that are shorter are sent as they are.
inline constexpr std::size_t min_packed_bytes = 1'024;

/// Whether Accept-Encoding names gzip and does not refuse it (RFC 9110, 12.5.3).
bool takes_gzip(std::string_view encodings);

/// Compresses a large JSON response if the client accepts that. One with an ETag is left as it is,
/// because the tag names its bytes.
void compress_json(const http_request& request, http_response& response);

/// Keeps a text in both forms. Thread safe.
class packed_text {
public:
  packed_text(std::string text, std::string content_type);

  const std::string& text() const noexcept { return text_; }

  /// 304 when the client has it already. To be kept, and asked about each time.
  http_response response(const http_request& request) const;

private:
  /// Made when somebody takes it first; empty when it is not worth it.
  const std::string& packed() const;

  const std::string text_;
  const std::string content_type_;
  const std::string etag_;
  mutable std::once_flag once_;
  mutable std::string packed_;
};

} // namespace touchline::front
