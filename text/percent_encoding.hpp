// Texts in the paths and queries of URLs (RFC 3986).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace touchline {

/// Query parameters of a request.
inline constexpr std::size_t max_query_parameters = 96;

/// A part of a path as it was meant; nothing when a percent sign is not followed by two hexadecimal
/// digits.
std::optional<std::string> percent_decoded(std::string_view text);

/// A text as a part of a path: everything but unreserved characters is encoded.
std::string percent_encoded(std::string_view text);

/// The parameters of a query, in its order; nothing when one cannot be decoded or when there are
/// more than `max_query_parameters`. A plus sign is a space, as forms and most programs write it
/// (WHATWG URL, 5); %2B is a plus sign.
std::optional<std::vector<std::pair<std::string, std::string>>> query_parameters(
  std::string_view query);

/// Takes a parameter out of a query; empty when it is not there or cannot be decoded.
std::string take_parameter(std::string& query, std::string_view name);

/// A query without what others add to the links that they show or open: "utm_source", "fbclid" and
/// their like, and the number that jQuery adds to get past a cache.
std::string without_marks(std::string_view query);

} // namespace touchline
