// Addresses for mail, as people type them and as mail servers take them.
#pragma once

#include "touchline/phrase.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace touchline {

/// Longest address, and the longest part before its @, in bytes (RFC 5321, 4.5.3.1).
inline constexpr std::size_t max_mail_address_bytes = 254;
inline constexpr std::size_t max_mailbox_bytes = 64;

/// The address in what somebody typed or copied: "Jane <Jane@Example.org>",
/// "mailto:jane@example.org" and " jane@example.org, " are jane@example.org. The part before the @
/// stays as it is. What holds no address stays what it is.
std::string tidy_mail_address(std::string_view typed);

/// What is wrong with an address that is tidy, if anything, as a sentence that says what would be
/// right. Only letters, digits and signs that every mail server takes are taken.
std::optional<phrase> check_mail_address(std::string_view address);

} // namespace touchline
