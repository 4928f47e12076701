// Names in right-to-left scripts within other text. The page does the same in
// web/shared/text_direction.js.
#pragma once

#include <string>
#include <string_view>

namespace touchline {

/// Puts a text that has right-to-left letters between the isolates U+2068 and U+2069, so that it
/// does not reorder its neighbours, such as a score. Any other text is returned unchanged.
std::string isolated(std::string_view text);

} // namespace touchline
