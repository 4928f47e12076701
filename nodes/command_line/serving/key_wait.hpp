// A server waits for its key command, because a secrets manager may start later than it does.
#pragma once

#include "nodes/command_line/serving/server_host.hpp"
#include "nodes/configuration/encryption_settings.hpp"

namespace touchline::nodes {

/// The delay between attempts doubles up to this.
inline constexpr int max_key_retry_ms = 10'000;

/// Runs the key commands until they succeed, logs each failure, and leaves their keys in
/// `settings`. False if the host stops the server first.
bool wait_for_key_commands(encryption_settings& settings, server_host& host);

} // namespace touchline::nodes
