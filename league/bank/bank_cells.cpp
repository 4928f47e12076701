#include "league/bank/bank_cells.hpp"

#include "league/files/file_text.hpp"
#include "league/files/formats/unicode_text.hpp"
#include "league/files/vocabulary.hpp"
#include "league/names/listed_words.hpp"
#include "league/names/team_names.hpp"

#include <algorithm>
#include <cstddef>
#include <set>

#include <unicode/ucurr.h>
#include <unicode/uenum.h>

namespace touchline::league::bank {

namespace {

constexpr std::string_view all_digits = "0123456789";

// No date, amount or known word is longer.
constexpr std::size_t longest_value = 64;

// Takes the sign and the currency from the text around a number.
bool read_affixes(const std::string& text, written_amount& amount) {
  const auto brackets = std::ranges::count(text, '(');
  const auto minuses = std::ranges::count(text, '-') + brackets;
  const auto pluses = std::ranges::count(text, '+');
  if (minuses + pluses > 1 || brackets != std::ranges::count(text, ')'))
    return false;
  amount.sign = static_cast<int>(pluses - minuses);
  for (const auto word : pieces_of(text, " +-().'")) {
    // "2k", "I20" and "12O" are more likely thousands or mistyped digits.
    if (const auto sign = read_direction(word);
        sign != 0 && !has_entry(" k i o ", joined_name(word))) {
      if (amount.sign == -sign)
        return false;
      amount.sign = sign;
    } else if (amount.currency = read_currency(word); amount.currency.empty()) {
      return false;
    }
  }
  return true;
}

bool read_digits(std::string_view text, written_amount& amount) {
  const auto last = text.find_last_not_of(all_digits);
  if (last != text.npos && (text[last] == '.' || text[last] == ',')
      && text.find(text[last]) == last) {
    amount.mark = text[last];
    amount.fraction = text.substr(last + 1);
    text = text.substr(0, last);
  }
  const auto first = text.find_first_not_of(all_digits);
  amount.whole = text.substr(0, first);
  if (first == text.npos)
    return true;
  const auto separator = text[first];
  if (first == 0 || first > 3 || text[0] == '0'
      || std::string_view{".,' "}.find(separator) == text.npos)
    return false;
  for (text.remove_prefix(first); !text.empty();) {
    const auto group = text.substr(1, text.find(separator, 1) - 1);
    text.remove_prefix(group.size() + 1);
    const auto is_indian = group.size() == 2 && separator == ',' && !text.empty();
    if ((group.size() != 3 && !is_indian) || !std::ranges::all_of(group, is_digit))
      return false;
    amount.whole += group;
  }
  return true;
}

} // namespace

bool written_amount::is_ambiguous() const {
  return fraction.size() == 3 && !whole.empty() && whole.size() <= 3 && whole[0] != '0';
}

std::optional<std::int64_t> written_amount::minor_units(int decimals) const {
  // The sum of a whole statement must fit into 64 bits.
  constexpr std::int64_t too_large = 100'000'000'000'000;
  const auto places = static_cast<std::size_t>(std::clamp(decimals, 0, 4));
  // Floating-point errors, as in 12.299999999, begin after this many further places.
  constexpr std::size_t exact = 5;
  auto padded = fraction;
  padded.resize(places + exact, '0');
  const auto rounds_up = padded.ends_with(std::string(exact, '9'));
  if (!rounds_up && !padded.ends_with(std::string(exact, '0')))
    return std::nullopt;
  std::int64_t value = 0;
  for (const auto digit : whole + padded.substr(0, places)) {
    value = value * 10 + (digit - '0');
    if (value >= too_large)
      return std::nullopt;
  }
  return (value + (rounds_up ? 1 : 0)) * (sign < 0 ? -1 : 1);
}

std::optional<written_amount> read_amount(std::string_view cell) {
  if (cell.size() > longest_value)
    return std::nullopt;
  auto text = with_ascii_signs(cell);
  const auto replace = [&text](std::string_view from, std::string_view to) {
    for (auto at = text.find(from); at != text.npos; at = text.find(from))
      text.replace(at, from.size(), to);
  };
  auto begin = text.find_first_of(all_digits);
  if (begin == text.npos)
    return std::nullopt;
  replace("\u2019", "'");
  // In "120,-" and "120.--", the dashes stand for zeros.
  for (const std::string_view dashes : {",--", ".--", ",-", ".-"})
    if (const auto at = text.find(dashes); at != text.npos && at > 0 && is_digit(text[at - 1]))
      replace(dashes, dashes[0] == ',' ? ",00" : ".00");
  begin = text.find_first_of(all_digits);
  // The point belongs to the number in ".50", but not in "Fr.50".
  if (begin > 0 && (text[begin - 1] == '.' || text[begin - 1] == ',')
      && (begin == 1 || (text[begin - 2] != 'r' && text[begin - 2] != 'R')))
    --begin;
  const auto end = text.find_last_of(all_digits) + 1;
  written_amount amount;
  if (read_digits(text.substr(begin, end - begin), amount)
      && read_affixes(text.substr(0, begin) + ' ' + text.substr(end), amount))
    return amount;
  return std::nullopt;
}

bool is_blank(std::string_view cell) {
  const auto text = with_ascii_signs(cell);
  const auto words = pieces_of(text, " -");
  return words.empty() || (words.size() == 1 && !read_currency(words[0]).empty());
}

std::string read_currency(std::string_view cell) {
  if (cell.size() > longest_value)
    return {};
  std::string text{cell};
  for (auto& c : text)
    c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  if (!std::string_view{known_words{text, "currency_symbols"}}.empty())
    return text;
  static const auto codes = [] {
    std::set<std::string> all;
    auto status = U_ZERO_ERROR;
    const icu::LocalUEnumerationPointer list{
      ucurr_openISOCurrencies(UCURR_COMMON | UCURR_NON_DEPRECATED, &status)};
    while (const auto* code = uenum_next(list.getAlias(), nullptr, &status))
      all.insert(code);
    return all;
  }();
  return codes.contains(text) ? text : "";
}

bool is_other_currency(const std::string& written, const std::string& code) {
  return !written.empty() && !code.empty() && written != read_currency(code)
         && !has_entry(known_words{written, "currency_symbols"}, joined_name(code));
}

std::optional<written_day> read_date(std::string_view cell) {
  if (cell.size() < 5 || cell.size() > longest_value || cell.find_first_of(";|\"") != cell.npos)
    return std::nullopt;
  if (const auto number = read_amount(cell)) {
    const auto is_serial = number->whole.size() == 5 && cell[0] >= '4' && cell[0] <= '5';
    const auto is_compact = number->whole.size() == 8 && cell.starts_with("20");
    if (!cell.starts_with(number->whole) || (!is_serial && !is_compact))
      return std::nullopt;
  }
  return read_written_day(cell, 0);
}

bool is_date_without_year(std::string_view cell) {
  if (cell.size() > longest_value || read_amount(cell))
    return false;
  const auto words = name_words(cell);
  if (words.empty() || words.size() > (read_weekday(words[0]) == 0 ? 2U : 3U))
    return false;
  const auto day = read_written_day(cell, placeholder_year);
  return day && !day->has_year;
}

bool is_bank_word(std::string_view list, std::string_view cell) {
  return !cell.empty() && cell.size() <= longest_value
         && has_entry(known_words{list, "bank"}, joined_name(cell));
}

bool has_bank_word(std::string_view list, std::string_view cell) {
  return std::ranges::any_of(name_words(cell),
                             [list](const auto& x) { return is_bank_word(list, x); });
}

int read_direction(std::string_view cell) {
  return cell == "+" || is_bank_word("money_in", cell)    ? 1
         : cell == "-" || is_bank_word("money_out", cell) ? -1
                                                          : 0;
}

bool is_summary_label(std::string_view cell) {
  const auto date = std::min(cell.find_first_of(all_digits), cell.size());
  if (date == 0 || date > longest_value)
    return false;
  std::string label;
  for (const auto& word : name_words(cell.substr(0, date)))
    label += is_bank_word("before_date", word) ? "" : word;
  return is_bank_word("summary", label) && (date == cell.size() || read_date(cell.substr(date)));
}

} // namespace touchline::league::bank
