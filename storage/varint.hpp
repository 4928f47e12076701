// Numbers in as few bytes as they need, as Protobuf writes them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::storage {

/// Appends `number` to `out`.
inline void add_varint(std::string& out, std::uint64_t number) {
  for (; number >= 0x80; number >>= 7)
    out += static_cast<char>((number & 0x7f) | 0x80);
  out += static_cast<char>(number);
}

/// Removes a number from the start of `bytes`; nothing if it is truncated or too long.
inline std::optional<std::uint64_t> take_varint(std::string_view& bytes) noexcept {
  std::uint64_t number = 0;
  for (unsigned shift = 0; shift < 64 && !bytes.empty(); shift += 7) {
    const auto byte = static_cast<unsigned char>(bytes.front());
    bytes.remove_prefix(1);
    number |= std::uint64_t{byte & 0x7fU} << shift;
    if (byte < 0x80)
      return number;
  }
  return std::nullopt;
}

/// Removes `size` bytes from the start of `bytes`; nothing if there are fewer.
inline std::optional<std::string_view> take_bytes(std::string_view& bytes,
                                                  std::optional<std::uint64_t> size) noexcept {
  if (!size || *size > bytes.size())
    return std::nullopt;
  const auto taken = bytes.substr(0, *size);
  bytes.remove_prefix(*size);
  return taken;
}

} // namespace touchline::storage
