#include "actors/league/site/crest_image.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

struct picture_size {
  uint32_t width = 0;
  uint32_t height = 0;
};

uint32_t byte_at(std::string_view bytes, size_t at) {
  return static_cast<unsigned char>(bytes[at]);
}

uint32_t two_bytes(std::string_view bytes, size_t at) {
  constexpr unsigned byte = 8;
  return (byte_at(bytes, at) << byte) | byte_at(bytes, at + 1);
}

/// Of the header that every PNG begins with (ISO/IEC 15948, 11.2.2).
std::optional<picture_size> size_of_png(std::string_view bytes) {
  constexpr std::string_view begin{"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", 16};
  constexpr size_t width = 16;
  constexpr size_t height = 20;
  constexpr size_t end = 24;
  constexpr unsigned half = 16;
  if (!bytes.starts_with(begin) || bytes.size() < end)
    return std::nullopt;
  auto number
    = [bytes](size_t at) { return (two_bytes(bytes, at) << half) | two_bytes(bytes, at + 2); };
  return picture_size{number(width), number(height)};
}

/// Of the first frame (ITU-T T.81, B.2.2), behind segments that each say how long they are.
std::optional<picture_size> size_of_jpeg(std::string_view bytes) {
  constexpr size_t frame_header = 9;
  if (!bytes.starts_with("\xff\xd8\xff"))
    return std::nullopt;
  for (size_t at = 2; at + frame_header <= bytes.size();) {
    const auto marker = byte_at(bytes, at + 1);
    if (byte_at(bytes, at) != 0xff)
      return std::nullopt;
    // Any number of 0xff may stand before a marker.
    if (marker == 0xff) {
      ++at;
      continue;
    }
    const bool is_frame
      = marker >= 0xc0 && marker <= 0xcf && marker != 0xc4 && marker != 0xc8 && marker != 0xcc;
    if (is_frame)
      return picture_size{two_bytes(bytes, at + 7), two_bytes(bytes, at + 5)};
    at += 2 + two_bytes(bytes, at + 2);
  }
  return std::nullopt;
}

} // namespace

std::optional<phrase> check_crest(std::string_view bytes) {
  constexpr size_t kib = 1'024;
  if (bytes.size() > max_crest_bytes)
    return phrase(
      "site.crest-too-large",
      "This image is {size} KiB, but a crest can be at most {limit} KiB. Choose a smaller image.",
      {{"size", (bytes.size() + kib - 1) / kib}, {"limit", max_crest_bytes / kib}});
  auto size = size_of_png(bytes);
  if (!size)
    size = size_of_jpeg(bytes);
  if (!size || size->width == 0 || size->height == 0)
    return phrase("site.crest-format",
                  "The crest must be a PNG or JPEG image. This file is neither.");
  if (std::max(size->width, size->height) > max_crest_side)
    return phrase("site.crest-dimensions",
                  "This image is {width} by {height} pixels, but a crest can be at most {limit} "
                  "pixels on each side. Choose a smaller image.",
                  {{"width", size->width}, {"height", size->height}, {"limit", max_crest_side}});
  return std::nullopt;
}

} // namespace touchline::actors
