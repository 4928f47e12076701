#include "nodes/configuration/secret_text.hpp"

#include "messages/runtime/text.hpp"
#include "text/byte_order_mark.hpp"
#include "text/text_encoding.hpp"

namespace touchline::nodes {

std::optional<std::string> decode_secret(std::string bytes) {
  // UTF-8 bypasses `read_text`, whose normalisation could change a password.
  if (!count_code_points(bytes) || bytes.find('\0') != std::string::npos) {
    auto read = read_text(bytes);
    if (!read || read->is_guessed)
      return std::nullopt;
    bytes = std::move(read->text);
  }
  if (bytes.starts_with(utf8_byte_order_mark))
    bytes.erase(0, utf8_byte_order_mark.size());
  return bytes;
}

} // namespace touchline::nodes
