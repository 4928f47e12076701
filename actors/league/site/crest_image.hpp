// What may be the crest of a league: a small picture that browsers show and never run.
#pragma once

#include "touchline/phrase.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::actors {

/// Bytes of a crest, and pixels of its longer side.
inline constexpr std::size_t max_crest_bytes = 64 * 1'024;
inline constexpr std::uint32_t max_crest_side = 1'024;

/// What is wrong with the bytes of a crest, if anything, as one sentence. What they are is read
/// from them, and not from a name: PNG or JPEG, with the size of the picture.
std::optional<phrase> check_crest(std::string_view bytes);

} // namespace touchline::actors
