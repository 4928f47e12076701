// The keys of divisions and cups, which hold only ASCII although their names may be in any script.
#pragma once

#include "league/files/season_file.hpp"

#include <span>
#include <string>
#include <string_view>

namespace touchline::league {

/// The longest key of a competition. The server may add a hash of the rules, up to 64 bytes in all.
inline constexpr std::size_t max_competition_key_bytes = 55;

/// A name without its case, accents, spaces and punctuation. Names are equal if these are.
std::string folded_name(std::string_view name);

/// Whether a name has words that a slug omits, and none that it keeps except numbers and short
/// marks such as "U12" or "III".
bool lacks_latin_word(std::string_view name);

/// The name's slug, cut to the limit, and ending with a hash of the name if that is asked for.
std::string competition_key(std::string_view name, bool is_cup, bool with_hash);

/// Adds a hash to the keys that different competitions of a file would share.
void make_keys_distinct(std::span<season_file> seasons);

} // namespace touchline::league
