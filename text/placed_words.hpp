// The words of a text with their positions, for changing some of them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {

struct placed_word {
  std::string word;
  /// The word's bytes in the text.
  size_t begin = 0;
  size_t end = 0;
};

/// The same words as `folded_words`.
std::vector<placed_word> placed_words(std::string_view text);

} // namespace touchline
