#include "league/files/seasons/competition_keys.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::league {

namespace {

bool is_ascii_text(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

} // namespace

std::string folded_name(std::string_view name) {
  std::string out;
  for (const auto& word : name_words(name)) {
    // "U-12" is "U12", but "U1 2" is not.
    if (!out.empty() && is_digit(out.back()) && is_digit(word.front()))
      out += ' ';
    out += word;
  }
  // Words lack the symbols that tell some divisions apart: "A+", "Ⅱ", "②", "★★".
  constexpr std::size_t symbol_bytes = 3;
  for (std::size_t i = 0; i < name.size(); ++i)
    if (name[i] == '+')
      out += '+';
    else if (const auto symbol = name.substr(i, symbol_bytes); symbol >= "⁰" && symbol <= "\u2FFF")
      out += symbol;
  return out;
}

bool lacks_latin_word(std::string_view name) {
  const auto words = name_words(name);
  return !std::ranges::all_of(words, is_ascii_text)
         && std::ranges::none_of(words, [](const std::string& word) {
              return word.size() > 2 && is_ascii_text(word) && std::ranges::none_of(word, is_digit)
                     && word.find_first_not_of("ivx") != std::string::npos;
            });
}

std::string competition_key(std::string_view name, bool is_cup, bool with_hash) {
  const auto key = slug(name, is_cup ? "cup" : "league");
  return with_hash ? hashed_key(key, folded_name(name), max_competition_key_bytes)
                   : key.substr(0, max_competition_key_bytes);
}

void make_keys_distinct(std::span<season_file> seasons) {
  std::map<std::string, std::set<std::string>> names_by_key;
  for (const auto& x : seasons)
    names_by_key[x.league_key].insert(folded_name(x.league));
  std::set<std::pair<std::string, std::string>> used;
  std::map<std::string, std::string> owner_of_former;
  for (auto& x : seasons) {
    // A name that its key spells in full keeps that key.
    if (names_by_key[x.league_key].size() > 1 && folded_name(x.league_key) != folded_name(x.league))
      x.league_key = competition_key(x.league, x.cup != nullptr, true);
    const auto key = x.league_key;
    for (auto copy = 2; !used.emplace(x.league_key, x.season).second; ++copy)
      x.league_key = hashed_key(key, std::to_string(copy), max_competition_key_bytes);
    owner_of_former[x.league_key] = x.league_key;
  }
  // Only one competition can continue the league that several used to share.
  for (auto& x : seasons)
    if (x.former_key == x.league_key
        || owner_of_former.try_emplace(x.former_key, x.league_key).first->second != x.league_key)
      x.former_key.clear();
}

} // namespace touchline::league
