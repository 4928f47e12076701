#pragma once

// Words of a line, and lists of words to look them up in.

#include "league/team_names.hpp"

#include <span>
#include <string>
#include <string_view>

namespace touchline::league {

/// Whether a text is, as slug() writes it, in a list whose entries stand between spaces.
inline bool is_listed(std::string_view list, std::string_view text) {
  const auto key = slug(text, "");
  return !key.empty() && list.find(' ' + key + ' ') != std::string_view::npos;
}

/// From the first to the last of some pieces of one text.
inline std::string_view text_between(std::span<const std::string_view> words) {
  return words.empty() ? std::string_view{}
                       : std::string_view{words.front().begin(), words.back().end()};
}

} // namespace touchline::league
