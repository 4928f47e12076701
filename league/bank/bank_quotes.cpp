#include "league/bank/bank_quotes.hpp"

#include "league/bank/bank_values.hpp"

#include <algorithm>
#include <cstddef>

namespace touchline::league::bank {

namespace {

// The position of the first quote that is not doubled, in the text after an opening quote.
std::size_t single_quote(std::string_view text) {
  auto at = text.find('"');
  while (at != text.npos && text.substr(at + 1).starts_with('"'))
    at = text.find('"', at + 2);
  return at;
}

std::string_view after_quote(std::string_view text, std::size_t quote) {
  return text.substr(std::min(text.find_first_not_of(" \r", quote + 1), text.size()));
}

bool ends_cell(std::string_view text, std::size_t quote, char separator) {
  const auto rest = after_quote(text, quote);
  return rest.empty() || rest[0] == separator || rest[0] == '\n';
}

// The quote that closes a cell with inner quotes. In `"UAB "Ash", Vilnius"` it is not the first
// that stands before a separator.
std::size_t closing_quote(std::string_view line, char separator) {
  auto first = line.npos;
  std::size_t inner = 0;
  for (auto at = line.find('"'); at != line.npos; at = line.find('"', at + 1), ++inner) {
    if (!ends_cell(line, at, separator))
      continue;
    if (const auto rest = after_quote(line, at);
        inner % 2 == 0 || (rest.size() > 1 && rest[1] == '"'))
      return at;
    first = std::min(first, at);
  }
  return first;
}

// Moves a quoted cell, from after its opening quote to its closing one, from `text` to `out`.
void copy_quoted_cell(std::string_view& text, char separator, std::string& out) {
  auto end = single_quote(text);
  if (end == text.npos || !ends_cell(text, end, separator)) {
    auto line = text.substr(0, 2 * max_bank_text_bytes);
    line = line.substr(0, line.find('\n'));
    end = closing_quote(line, separator);
    if (end == line.npos) {
      out += line;
      text.remove_prefix(line.size());
      return;
    }
    for (const auto c : line.substr(0, end))
      out.append(c == '"' ? 2 : 1, c);
  } else {
    out += text.substr(0, end);
  }
  out += '"';
  text.remove_prefix(end + 1);
}

} // namespace

std::string with_inner_quotes_doubled(std::string_view text, char separator) {
  std::string out;
  auto begins_cell = true;
  while (!text.empty()) {
    const auto c = text.front();
    out += c;
    text.remove_prefix(1);
    if (c == '"' && begins_cell)
      copy_quoted_cell(text, separator, out);
    begins_cell = c == separator || c == '\n' || (begins_cell && c == ' ');
  }
  return out;
}

} // namespace touchline::league::bank
