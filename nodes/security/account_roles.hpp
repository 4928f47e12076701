// The roles of accounts and certificates by name.
#pragma once

#include "touchline/options.pb.h"

#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// The application's roles, as the command line and certificates call them.
std::vector<std::string> account_roles();

/// The role of that name; ROLE_UNSPECIFIED when none has it.
Role role_named(std::string_view name);

/// The name of a role; empty for ROLE_UNSPECIFIED, and for one that this version does not know.
std::string_view name_of_role(Role role);

} // namespace touchline::nodes
