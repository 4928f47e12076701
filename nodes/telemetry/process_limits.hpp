// What the system lets this process have, and whether that is enough.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Files that a process keeps for its store, its log, and the connections of nodes and programs,
/// however many clients of HTTP there are; half of them when it may open fewer than twice as many.
inline constexpr uint64_t reserved_files = 256;

/// Memory below which a node warns: it grows beyond less under load, and then the system kills it.
inline constexpr uint64_t needed_memory_bytes = uint64_t{256} << 20;

/// Addresses without which a node does not start: it maps files and reserves stacks that it hardly
/// uses.
inline constexpr uint64_t needed_address_bytes = uint64_t{1} << 30;

/// What a process may have.
struct process_limits {
  uint64_t files = 0;
  /// Of the machine, or of the control group that the process is in.
  uint64_t memory_bytes = 0;
  uint64_t address_bytes = 0;
};

/// The least memory that the control groups of this process allow it: its own, and those above.
/// `root` has the folders proc and sys.
uint64_t memory_of_groups(const std::filesystem::path& root = "/");

/// Lets the process open as many files as it may at most, and says what it may have then.
process_limits raise_process_limits();

/// Connections that clients of HTTP get of `wanted` where the process may open so many files.
uint64_t connections_within(uint64_t files, uint64_t wanted);

/// Why a node cannot run within these limits; empty when it can.
std::string refusal_of(const process_limits& x);

/// What a node has to do with less of, in sentences.
std::vector<std::string> warnings_of(const process_limits& x);

} // namespace touchline::nodes
