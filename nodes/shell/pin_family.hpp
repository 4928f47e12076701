// The shell's commands that choose a partition's leader.
#pragma once

#include "nodes/shell/command.hpp"

namespace touchline::shell {

/// Parts of `cluster_family`.
command transfer_command();
command pin_command();
command unpin_command();

} // namespace touchline::shell
