#include "server/people/word_mask.hpp"

#include "text/words.hpp"

#include <algorithm>

namespace touchline::people {

void word_mask::add(std::string_view words) {
  finder_.add(words, word_match::other_person);
}

void word_mask::spare(std::string_view words) {
  finder_.add(words, word_match::name);
}

std::string word_mask::apply(std::string_view text, std::string_view replacement) const {
  std::string out;
  size_t copied = 0;
  for (const auto& x : finder_.find(text)) {
    if (x.match != word_match::other_person)
      continue;
    const auto between = text.substr(copied, std::max(copied, x.bytes.first) - copied);
    if (copied == 0 || !folded_words(between).empty())
      out.append(between).append(replacement);
    copied = x.bytes.second;
  }
  return out.append(text.substr(copied));
}

} // namespace touchline::people
