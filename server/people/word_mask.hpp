// Hides names and details within a text, however they were typed.
#pragma once

#include <set>
#include <string>
#include <string_view>

namespace touchline::people {

class word_mask {
public:
  /// Hides these words wherever they stand next to each other, in any order.
  void add(std::string_view words);

  /// Replaces each match, or each run of matches.
  std::string apply(std::string_view text, std::string_view replacement) const;

private:
  /// As `comparable_name` gives them.
  std::set<std::string> hidden_;
  std::set<size_t> word_counts_;
};

} // namespace touchline::people
