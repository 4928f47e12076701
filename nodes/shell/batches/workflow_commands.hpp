// The commands about workflows, which are part of `effect_family` and `action_family`.
#pragma once

#include "nodes/shell/command.hpp"

namespace touchline::shell {

command workflows_command();
command cancel_command();
command rerun_command();

} // namespace touchline::shell
