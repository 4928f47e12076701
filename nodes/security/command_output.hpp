// Runs a shell command for its output.
#pragma once

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>

namespace touchline::nodes {

/// What `command` prints when /bin/sh runs it in `folder`, without input and with this process's
/// standard error. It is killed, with its children, after `timeout_ms` or more than `max_bytes`.
/// An error ends the sentence "The command ...", and quotes neither the command nor its output.
tl::expected<std::string, std::string> command_output(const std::string& command,
                                                      const std::filesystem::path& folder,
                                                      std::int64_t timeout_ms,
                                                      std::size_t max_bytes,
                                                      const std::function<bool()>& stop = {});

} // namespace touchline::nodes
