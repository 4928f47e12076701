// A letter as its reader has it, and its two forms: plain text, and simple HTML.
#pragma once

#include <string>
#include <vector>

namespace touchline::mail {

/// A paragraph, a list below it, and a link below that; each may be empty.
struct letter_part {
  std::string text;
  std::vector<std::string> lines = {};
  std::string link = {};
  /// The text of the link's button.
  std::string label = {};
  /// Whether `text` is a heading.
  bool is_heading = false;
  bool has_bullets = true;
};

/// One letter to one person. All texts are what people typed: the forms make them harmless.
struct letter {
  /// The name of the league, which heads the text.
  std::string league;
  std::string from_name;
  std::string from_address;
  /// Empty when replies go to `from_address`.
  std::string reply_to;
  std::string to_name;
  std::string to_address;
  std::string subject;
  std::vector<letter_part> parts;
  /// Without the brackets around it: the same whenever the letter is sent.
  std::string id;
  /// As RFC 5322 has it.
  std::string date;
  /// What the last paragraph says before its link, and the link that turns such letters off. The
  /// link is empty for emails that are always sent.
  std::string why;
  std::string turn_off;
  /// What HTML shows in place of that link's address.
  std::string turn_off_label;
  /// A language tag, and the note that ends the email if it was translated.
  std::string language = "en";
  std::string translation_note;
};

std::string plain_text(const letter& x);
std::string html_text(const letter& x);

/// The headers that say what a letter is, one text each, without its type.
std::vector<std::string> headers_of(const letter& x);

} // namespace touchline::mail
