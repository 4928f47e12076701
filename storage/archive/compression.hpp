// Zstandard, for archive blocks and snapshots.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::storage {

/// One Zstandard frame that states its original size. Throws `std::bad_alloc` without memory.
std::string compress(std::string_view bytes);

/// The original size of a frame; nothing if it is not a frame that states it.
std::optional<std::size_t> original_size(std::string_view frame) noexcept;

/// The original bytes; nothing if the frame is damaged or holds more than `max_bytes`.
std::optional<std::string> decompress(std::string_view frame, std::size_t max_bytes);

} // namespace touchline::storage
