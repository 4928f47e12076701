#include "server/people/word_mask.hpp"

#include "server/people/person.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <cctype>
#include <vector>

namespace touchline::people {

namespace {

struct placed_word {
  std::string word;
  /// The bytes between the ASCII spaces or punctuation around it.
  size_t begin = 0;
  size_t end = 0;
  bool is_hidden = false;
};

bool separates_words(unsigned char c) {
  return std::isspace(c) != 0 || std::ispunct(c) != 0;
}

std::vector<placed_word> placed_words(std::string_view text) {
  std::vector<placed_word> out;
  for (size_t begin = 0, end = 0; begin < text.size(); begin = ++end) {
    while (end < text.size() && !separates_words(static_cast<unsigned char>(text[end])))
      ++end;
    for (auto& word : folded_words(text.substr(begin, end - begin)))
      out.push_back({std::move(word), begin, end});
  }
  return out;
}

} // namespace

void word_mask::add(std::string_view words) {
  if (const auto count = folded_words(words).size(); count > 0) {
    hidden_.insert(comparable_name(words));
    word_counts_.insert(count);
  }
}

std::string word_mask::apply(std::string_view text, std::string_view replacement) const {
  auto words = placed_words(text);
  for (const auto count : word_counts_) {
    for (size_t first = 0; first + count <= words.size(); ++first) {
      std::string run;
      for (auto i = first; i < first + count; ++i)
        run.append(words[i].word).append(" ");
      const auto is_hidden = hidden_.contains(comparable_name(run));
      for (auto i = first; is_hidden && i < first + count; ++i)
        words[i].is_hidden = true;
    }
  }
  std::string out;
  size_t copied = 0;
  for (size_t i = 0; i < words.size(); ++i) {
    if (!words[i].is_hidden || words[i].begin < copied)
      continue;
    if (i == 0 || words[i - 1].end != copied)
      out.append(text.substr(copied, words[i].begin - copied)).append(replacement);
    copied = words[i].end;
  }
  return out.append(text.substr(copied));
}

} // namespace touchline::people
