// Reads the bytes of a `view_key`.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// The length of the key at the start of `bytes`. It ends before a zero byte that begins a part.
std::size_t encoded_key_size(std::string_view bytes);

/// The first part of a key, if that is a text.
std::optional<std::string> first_text_of_key(std::string_view bytes);

/// What the keys begin with whose first part begins with `text`.
std::string encoded_text_prefix(std::string_view text);

/// A key as people read it: "ann" 2026.
std::string describe_key(std::string_view bytes);

} // namespace touchline::nodes
