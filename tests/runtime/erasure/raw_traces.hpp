// Finds text in files as they are. file_traces.mjs also looks into compressed blocks.
#pragma once

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

namespace touchline::testing {

/// The names of the files below `folder` that contain `text`; empty if none does.
inline std::string files_with(const std::filesystem::path& folder, const std::string& text) {
  std::string names;
  for (const auto& file : std::filesystem::recursive_directory_iterator{folder}) {
    // Closing LMDB's lock file would release this process's locks on it.
    if (!file.is_regular_file() || file.path().filename() == "lock.mdb")
      continue;
    std::ostringstream bytes;
    bytes << std::ifstream{file.path(), std::ios::binary}.rdbuf();
    if (bytes.view().find(text) != std::string::npos)
      names.append(file.path().filename().string()).append(" ");
  }
  return names;
}

} // namespace touchline::testing
