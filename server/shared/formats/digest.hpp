// Short digests by which imports and bank statements recognise what they have seen.
#pragma once

#include <string>
#include <string_view>

namespace touchline::server {

/// Sixteen hexadecimal digits that depend on every byte of a text. Digests are stored, so the
/// result must never change.
std::string digest_of(std::string_view text);

} // namespace touchline::server
