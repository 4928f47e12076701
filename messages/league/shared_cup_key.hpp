// The keys that pyramid.update gives to the cups of shared play-offs.
#pragma once

#include <charconv>
#include <cstdint>
#include <string_view>

namespace touchline {

/// Far above the numbers that divisions and other cups get, because the key is reserved long before
/// the cup exists.
inline constexpr uint32_t first_shared_cup_number = 10'001;
inline constexpr uint32_t last_shared_cup_number = 19'999;

/// True from "en.10001" to "en.19999".
inline bool is_shared_cup_key(std::string_view key) {
  const auto dot = key.rfind('.');
  if (dot == std::string_view::npos)
    return false;
  uint32_t number = 0;
  const auto* const end = key.data() + key.size();
  return std::from_chars(key.data() + dot + 1, end, number).ptr == end
         && number >= first_shared_cup_number && number <= last_shared_cup_number;
}

} // namespace touchline
