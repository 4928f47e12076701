#pragma once

#include <string_view>

namespace touchline::league {

/// True if two names differ by no more than a slip in one long word, or by a space.
bool may_be_misspelt(std::string_view a, std::string_view b);

} // namespace touchline::league
