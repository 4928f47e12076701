// The names of the accounts that stand for read-only links.
#pragma once

#include <string_view>

namespace touchline {

/// A read-only link is an account with this in its name, such as "en/jane-link-1".
inline constexpr std::string_view link_account_part = "-link-";

} // namespace touchline
