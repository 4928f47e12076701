#pragma once

#include <string_view>

namespace touchline {

/// Windows programs put this at the start of a UTF-8 file.
inline constexpr std::string_view utf8_byte_order_mark = "\xef\xbb\xbf";

} // namespace touchline
