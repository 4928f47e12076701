#include "text/words.hpp"

#include "text/placed_words.hpp"

#include <algorithm>
#include <cstdint>

#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/unistr.h>
#include <unicode/utf8.h>

namespace touchline {

namespace {

constexpr unsigned char first_non_ascii = 0x80;

void end_word(std::vector<std::string>& words) {
  if (!words.back().empty())
    words.emplace_back();
}

void add_ascii_words(std::string_view text, std::vector<std::string>& words) {
  for (const auto c : text) {
    if (c >= 'A' && c <= 'Z')
      words.back() += static_cast<char>(c - 'A' + 'a');
    else if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
      words.back() += c;
    else
      end_word(words);
  }
}

bool stands_alone(UChar32 point) {
  const auto breaks = u_getIntPropertyValue(point, UCHAR_LINE_BREAK);
  return breaks == U_LB_IDEOGRAPHIC || breaks == U_LB_CONDITIONAL_JAPANESE_STARTER
         || breaks == U_LB_COMPLEX_CONTEXT;
}

void add_unicode_words(std::string_view text, std::vector<std::string>& words) {
  auto status = U_ZERO_ERROR;
  auto folded = icu::UnicodeString::fromUTF8(text).foldCase();
  if (const auto* decomposer = icu::Normalizer2::getNFKDInstance(status))
    folded = decomposer->normalize(folded, status);
  for (std::int32_t at = 0; at < folded.length(); at = folded.moveIndex32(at, 1)) {
    const auto point = folded.char32At(at);
    // Accents, joiners and soft hyphens neither count nor split a word.
    if ((U_GET_GC_MASK(point) & (U_GC_M_MASK | U_GC_CF_MASK)) != 0)
      continue;
    const auto is_letter = u_isalnum(point) != 0;
    const auto is_word = is_letter && stands_alone(point);
    if (!is_letter || is_word)
      end_word(words);
    if (is_letter)
      icu::UnicodeString{point}.toUTF8String(words.back());
    if (is_word)
      end_word(words);
  }
}

} // namespace

std::vector<std::string> folded_words(std::string_view text) {
  std::vector<std::string> words(1);
  if (std::ranges::all_of(text, [](unsigned char c) { return c < first_non_ascii; }))
    add_ascii_words(text, words);
  else
    add_unicode_words(text, words);
  if (words.back().empty())
    words.pop_back();
  return words;
}

/// Folds one character at a time, to see which words it begins or continues.
std::vector<placed_word> placed_words(std::string_view text) {
  std::vector<std::string> words(1);
  std::vector<placed_word> out;
  for (size_t begin = 0, end = 1; begin < text.size(); begin = end++) {
    while (end < text.size() && U8_IS_TRAIL(text[end]))
      ++end;
    const auto open = words.size() - 1;
    const auto length = words.back().size();
    const auto character = text.substr(begin, end - begin);
    if (static_cast<unsigned char>(character.front()) < first_non_ascii)
      add_ascii_words(character, words);
    else
      add_unicode_words(character, words);
    for (auto i = open; i < words.size(); ++i) {
      const auto has_only_ended = i == open && i + 1 < words.size() && words[i].size() == length;
      if (words[i].empty() || has_only_ended)
        continue;
      if (i == out.size())
        out.push_back({{}, begin, end});
      out[i].end = end;
    }
  }
  for (size_t i = 0; i < out.size(); ++i)
    out[i].word = std::move(words[i]);
  return out;
}

} // namespace touchline
