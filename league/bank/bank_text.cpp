#include "league/bank/bank_text.hpp"

#include "league/bank/bank_cells.hpp"
#include "league/bank/bank_values.hpp"
#include "league/files/file_text.hpp"
#include "league/files/formats/unicode_text.hpp"

#include <cstddef>
#include <cstdint>
#include <set>

#include <unicode/uchar.h>
#include <unicode/unistr.h>

namespace touchline::league::bank {

namespace {

// Spreadsheet programs rewrite 007 as 7, long numbers as 1.2E+15, and dates in their own format.
bool may_be_rewritten(std::string_view cell) {
  constexpr std::size_t longest_date = 11;
  return cell.find_first_not_of("0123456789 .,:/+-'Ee") == cell.npos || read_amount(cell)
         || (cell.size() <= longest_date && read_date(cell));
}

} // namespace

std::string display_text(std::string_view text) {
  const auto wide = icu::UnicodeString::fromUTF8(text);
  std::string out;
  for (std::int32_t i = 0; i < wide.length(); i = wide.moveIndex32(i, 1)) {
    std::string letter;
    icu::UnicodeString{wide.char32At(i)}.toUTF8String(letter);
    if (out.size() + letter.size() > max_bank_text_bytes)
      break;
    if (letter != " " && !has_hidden_characters(letter))
      out += letter;
    else if (!out.ends_with(' '))
      out += ' ';
  }
  return std::string{trimmed(out)};
}

std::string transaction_text(const table_row& row, std::span<const std::size_t> texts,
                             std::span<const std::size_t> comments) {
  std::string text;
  std::set<std::string_view> seen{""};
  for (const auto list : {texts, comments})
    for (const auto i : list)
      if (const auto cell = row.at(i); seen.insert(cell).second)
        text.append(cell.substr(cell.starts_with('\'') ? 1 : 0)).append(" ");
  return display_text(text);
}

std::string lasting_text(const table_row& row, std::span<const std::size_t> texts) {
  // Sorted, so that the order of the columns does not matter.
  std::multiset<std::string> words;
  for (const auto i : texts) {
    if (may_be_rewritten(row.at(i)))
      continue;
    // An unquoted comma may or may not have split the cell.
    for (const auto part : pieces_of(row.at(i), ",;")) {
      if (may_be_rewritten(trimmed(part)))
        continue;
      const auto wide = icu::UnicodeString::fromUTF8(part);
      icu::UnicodeString kept;
      // Accented Latin letters often turn into question marks or other letters.
      for (std::int32_t at = 0; at < wide.length(); ++at)
        if (const auto c = wide[at]; (c < u'\x80' || c >= u'\u0370') && u_isalnum(c) != 0)
          kept.append(u_tolower(c));
      std::string word;
      words.insert(kept.toUTF8String(word));
    }
  }
  std::string text;
  for (const auto& word : words)
    text += word;
  return text;
}

} // namespace touchline::league::bank
