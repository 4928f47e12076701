#include "text/text_direction.hpp"

#include <unicode/uchar.h>
#include <unicode/utext.h>

#include <algorithm>
#include <cstdint>

namespace touchline {

namespace {

bool has_right_to_left(std::string_view text) {
  constexpr unsigned char first_beyond_ascii = 0x80;
  if (std::ranges::all_of(text, [](unsigned char c) { return c < first_beyond_ascii; }))
    return false;
  UErrorCode failed = U_ZERO_ERROR;
  auto* letters = utext_openUTF8(nullptr, text.data(), static_cast<int64_t>(text.size()), &failed);
  if (letters == nullptr)
    return false;
  bool found = false;
  for (auto c = utext_next32(letters); c >= 0 && !found; c = utext_next32(letters)) {
    const auto direction = u_charDirection(c);
    found = direction == U_RIGHT_TO_LEFT || direction == U_RIGHT_TO_LEFT_ARABIC;
  }
  utext_close(letters);
  return found;
}

} // namespace

std::string isolated(std::string_view text) {
  if (!has_right_to_left(text))
    return std::string{text};
  return std::string{"\u2068"}.append(text).append("\u2069");
}

} // namespace touchline
