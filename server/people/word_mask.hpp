// Hides names and details within a text, however they were typed.
#pragma once

#include "server/people/name_finder.hpp"

#include <string>
#include <string_view>

namespace touchline::people {

class word_mask {
public:
  /// Hides these words wherever they stand next to each other, in any order.
  void add(std::string_view words);

  /// Shows these words, unless they are part of something longer that is hidden.
  void spare(std::string_view words);

  /// Replaces each match, or each run of matches.
  std::string apply(std::string_view text, std::string_view replacement) const;

private:
  name_finder finder_;
};

} // namespace touchline::people
