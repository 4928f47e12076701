// How other programs of the machine reach the process that works on a data directory. Its file is
// in the directory: whoever may read that owns what is there.
#pragma once

#include "messages/runtime/error.hpp"
#include "nodes/configuration/host_port.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <filesystem>
#include <optional>

namespace touchline::nodes {

/// The file of the door, with the address that the process listens on.
inline constexpr const char* node_door_file = "door";

/// Says in a data directory on which port of loopback its process listens; for the directory's
/// owner alone.
tl::expected<void, refusal> write_node_door(const std::filesystem::path& data_directory,
                                            uint16_t port);

/// Nobody listens, any more.
void remove_node_door(const std::filesystem::path& data_directory);

/// Where the process of a data directory listens; nothing when none says so.
std::optional<host_port> read_node_door(const std::filesystem::path& data_directory);

} // namespace touchline::nodes
