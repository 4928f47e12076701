#pragma once

// Lines of a text, words of a line, and lists of words to look them up in.

#include "league/names/team_names.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <string_view>

namespace touchline::league {

/// Takes the first line off a text, and returns it without its end.
inline std::string_view take_line(std::string_view& text) {
  const auto line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(text.size(), line.size() + 1));
  return line;
}

/// Whether a word is, to the letter, in a list whose entries stand between spaces.
inline bool has_entry(std::string_view list, std::string_view word) {
  return list.find(' ' + std::string{word} + ' ') != std::string_view::npos;
}

/// The words of a name or phrase without the spaces between them: "w/o" gives "wo".
inline std::string joined_name(std::string_view text) {
  std::string joined;
  for (const auto& word : name_words(text))
    joined += word;
  return joined;
}

/// Like has_entry(), for a text as slug() writes it.
inline bool is_listed(std::string_view list, std::string_view text) {
  const auto key = slug(text, "");
  return !key.empty() && has_entry(list, key);
}

/// From the first to the last of some pieces of one text.
inline std::string_view text_between(std::span<const std::string_view> words) {
  return words.empty() ? std::string_view{}
                       : std::string_view{words.front().begin(), words.back().end()};
}

} // namespace touchline::league
