// Asks before a command does something that cannot be undone.
#pragma once

#include "nodes/shell/command.hpp"

#include <tl/expected.hpp>

#include <string>

namespace touchline::shell {

/// Succeeds with --yes, or if the person at the terminal agrees to `question`.
tl::expected<void, std::string> confirm(const session& with, const invocation& how,
                                        const std::string& command, const std::string& question);

} // namespace touchline::shell
