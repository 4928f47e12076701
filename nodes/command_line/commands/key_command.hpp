// `key create`, and what `config check` says about the encryption keys.
#pragma once

#include "nodes/command_line/command_line.hpp"
#include "nodes/configuration/program_extension.hpp"

namespace touchline::nodes {

void add_key_command(CLI::App& app, chosen_command& chosen);

/// Fetches the keys, and adds what is wrong with them to `file`. Returns their ids, if there are
/// keys.
std::optional<section_summary> check_encryption(settings_file& file, const configuration& config);

} // namespace touchline::nodes
