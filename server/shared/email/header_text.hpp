// Headers of a letter as mail servers take them (RFC 5322, RFC 2047): whatever people called
// themselves stays one text of one header.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::mail {

/// "Subject: TEXT", folded; what is no plain ASCII, or too long for a line, as encoded words.
/// Control characters are spaces.
std::string header_line(std::string_view name, std::string_view text);

/// "To: NAME <ADDRESS>". The address has been checked (messages/runtime/mail_address.hpp).
std::string address_line(std::string_view name, std::string_view person, std::string_view address);

/// A time as the header Date has it, in a time zone; in UTC when the zone is empty or unknown.
std::string date_text(int64_t time_ms, std::string_view time_zone);

} // namespace touchline::mail
