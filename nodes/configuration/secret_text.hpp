// Passwords and tokens in files, as editors save them.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// Windows editors put this at the start of a UTF-8 file.
inline constexpr std::string_view utf8_byte_order_mark = "\xef\xbb\xbf";

/// The text as UTF-8, without a byte-order mark. Nothing if the bytes are not Unicode text.
std::optional<std::string> decode_secret(std::string bytes);

} // namespace touchline::nodes
