// The words of a text, for comparing names however they were typed.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace touchline {

/// Runs of letters and digits, in lower case and without accents. In scripts that are written
/// without spaces, each character is a word. Stored fingerprints depend on the result.
std::vector<std::string> folded_words(std::string_view text);

} // namespace touchline
