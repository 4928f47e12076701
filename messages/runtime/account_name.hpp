// What accounts are called: "TENANT/NAME", and "NAME" when an account belongs to no tenant.
#pragma once

#include "touchline/phrase.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace touchline {

/// What is wrong with the name of an account, if anything: one key, or two with a slash between
/// them of which the first is a tenant that the access policy accepts.
std::optional<phrase> check_account(std::string_view account);

/// The tenant that an account belongs to; empty when it belongs to none.
std::string_view tenant_of_account(std::string_view account);

} // namespace touchline
