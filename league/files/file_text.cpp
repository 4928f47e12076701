#include "league/files/file_text.hpp"

#include "league/files/season_match.hpp"
#include "league/names/listed_words.hpp"
#include "league/names/team_names.hpp"

#include <algorithm>
#include <charconv>

namespace touchline::league {

namespace {

constexpr std::size_t longest_quote = 40;

bool is_continuation(char c) noexcept {
  return (static_cast<unsigned char>(c) & 0xC0U) == 0x80U;
}

} // namespace

std::optional<int> whole_number(std::string_view text) noexcept {
  int value = 0;
  const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (text.empty() || !std::all_of(text.begin(), text.end(), is_digit) || problem != std::errc{})
    return std::nullopt;
  return value;
}

std::optional<int> number_in(std::string_view text) noexcept {
  const auto first = std::find_if(text.begin(), text.end(), is_digit);
  const auto last = std::find_if_not(first, text.end(), is_digit);
  return whole_number(text.substr(static_cast<std::size_t>(first - text.begin()),
                                  static_cast<std::size_t>(last - first)));
}

std::vector<std::string_view> pieces_of(std::string_view text, std::string_view separators) {
  std::vector<std::string_view> pieces;
  for (auto begin = text.find_first_not_of(separators); begin != std::string_view::npos;) {
    const auto end = text.find_first_of(separators, begin);
    pieces.push_back(text.substr(begin, end - begin));
    begin = text.find_first_not_of(separators, end);
  }
  return pieces;
}

std::string in_quotes(std::string_view text) {
  std::string quote = "'";
  std::size_t points = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (!is_continuation(text[i]) && ++points > longest_quote)
      return quote + "…'";
    quote += static_cast<unsigned char>(text[i]) < 0x20 || text[i] == 0x7F ? '?' : text[i];
  }
  return quote + "'";
}

std::size_t code_points(std::string_view text) noexcept {
  return static_cast<std::size_t>(
    std::count_if(text.begin(), text.end(), [](char c) { return !is_continuation(c); }));
}

bool is_error_value(std::string_view cell) {
  // LibreOffice numbers some errors.
  for (const std::string_view word : {"Err:", "Fehler:"})
    if (cell.starts_with(word))
      return whole_number(cell.substr(word.size())).has_value();
  if (cell.size() < 3 || !cell.starts_with('#'))
    return false;
  // A column that is too narrow shows only number signs.
  if (cell.find_first_not_of('#') == std::string_view::npos)
    return true;
  if (cell.ends_with('!') || cell.ends_with('?'))
    return cell.find_first_of(" abcdefghijklmnopqrstuvwxyz") == std::string_view::npos;
  return has_entry(" N/A NV N/D N/B N/V N/E I/T Н/Д Δ/Υ YOK HIÁNYZIK NEDOSTUPNÝ SAKNAS "
                   "NENÍ_K_DISPOZICI GETTING_DATA ",
                   cell.substr(1));
}

name_fault fault_of_name(std::string_view name) {
  if (trimmed(name).empty())
    return name_fault::empty;
  if (code_points(name) > max_name_length)
    return name_fault::too_long;
  if (has_hidden_characters(name))
    return name_fault::hidden_characters;
  if (is_error_value(name))
    return name_fault::error_value;
  return name_words(name).empty() ? name_fault::no_letter_or_digit : name_fault::none;
}

} // namespace touchline::league
