// How to start a program so that it preloads the simulator's library.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace touchline::simulated {

/// The file to execute, and its first arguments. Throws std::system_error if `program` cannot be
/// run or is not a dynamically linked program, which would escape from the simulation.
std::vector<std::string> program_words(const std::filesystem::path& program);

} // namespace touchline::simulated
