#pragma once

// Text as people's programs save it: whatever the encoding, the line ends and the way in which
// accents are stored, it becomes one form.

#include "touchline/phrase.hpp"

#include <string>
#include <string_view>

#include <tl/expected.hpp>

namespace touchline {

/// A text in one form: UTF-8, accents as one character with their letter (Unicode's form NFC), no
/// byte-order mark, lines that end with a line feed, and ordinary spaces.
struct plain_text {
  std::string text;
  /// What the bytes were: "UTF-8", "UTF-16LE", "windows-1252".
  std::string encoding;
  /// True when nothing in the bytes says which encoding it is, so that it was judged by the letters
  /// that come out.
  bool is_guessed = false;
};

/// Reads bytes as text. UTF-8, UTF-16 and UTF-32 are known by their mark or by their form; anything
/// else is taken for the older encoding in which it reads like words.
/// @param formats what the user should save a binary file as
/// @returns the text, or why the bytes cannot be read, as a sentence without the file's name
tl::expected<plain_text, phrase> read_text(std::string_view bytes,
                                           const phrase& formats = "UTF-8 text");

} // namespace touchline
