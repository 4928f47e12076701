// Restores a sandbox's backup. This runs outside the simulation, so that it can read a bucket and
// gives the cluster a really random key.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace touchline::sandbox {

/// Runs `PROGRAM restore WORDS --data-dir DIRECTORY`, without the settings of the environment and
/// with all output on standard error. Its temporary files are beside `directory`. Returns its exit
/// status. The process must have no other threads.
int restore_for_sandbox(const std::filesystem::path& program, std::vector<std::string> words,
                        const std::filesystem::path& directory);

} // namespace touchline::sandbox
