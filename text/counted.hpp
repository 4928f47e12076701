// A number with its noun: "1 entity", "2 entities".
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline {

inline std::string counted(uint64_t count, std::string_view one, std::string_view several) {
  return (std::to_string(count) + ' ').append(count == 1 ? one : several);
}

/// For a noun whose plural adds an s.
inline std::string counted(uint64_t count, std::string_view one) {
  return counted(count, one, std::string{one} + 's');
}

} // namespace touchline
