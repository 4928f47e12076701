// The commands about workflows, which are part of `effect_family`.
#pragma once

#include "nodes/shell/command.hpp"

namespace touchline::shell {

command workflows_command();
command cancel_command();

} // namespace touchline::shell
