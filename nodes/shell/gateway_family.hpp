// Gateways and their views in the shell.
#pragma once

#include "nodes/shell/command.hpp"

#include <optional>
#include <string>
#include <vector>

namespace touchline::shell {

/// views, view.
std::vector<command> gateway_family();

/// Why a command for entities cannot be used on the gateway that it names, if so.
std::optional<std::string> check_gateway_use(const parsed_command& typed);

} // namespace touchline::shell
