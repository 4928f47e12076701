// The text that replaces a name when a person is erased. It is the same for everybody, so it never
// identifies anyone.
#pragma once

#include <string_view>

namespace touchline {

inline constexpr std::string_view removed_player = "Removed player";

/// For someone who was not a player, such as a referee or a club official.
inline constexpr std::string_view removed_person = "Removed person";

/// Whether a name is one of these placeholders.
constexpr bool is_removed_name(std::string_view name) {
  return name == removed_player || name == removed_person;
}

} // namespace touchline
