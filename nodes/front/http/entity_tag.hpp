// Marks of what was answered, by which clients say what they have (RFC 9110, 8.8.3).
#pragma once

#include <string>
#include <string_view>

namespace touchline::front {

/// A strong ETag, with its quotes.
std::string etag_of(std::string_view body);

/// That of the same content as gzip: other bytes have another one.
std::string etag_of_packed(const std::string& etag);

/// Whether the value of If-None-Match names an ETag (RFC 9110, 13.1.2).
bool names_etag(std::string_view if_none_match, std::string_view etag);

/// Whether the value of If-Match names the content with an ETag, packed or not (RFC 9110, 13.1.1).
/// A weak one names nothing.
bool names_content(std::string_view if_match, const std::string& etag);

} // namespace touchline::front
