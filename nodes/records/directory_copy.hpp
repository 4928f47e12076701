// A data directory to read without touching the one that it is of.
#pragma once

#include "storage/encryption/encryption_key.hpp"

#include <tl/expected.hpp>

#include <filesystem>
#include <memory>
#include <string>

namespace touchline::nodes {

/// A copy of a data directory that nobody works on: opening the directory itself writes to it, and
/// could make it one that an older program cannot open any more. It goes with the object.
class directory_copy {
public:
  /// In place of whatever is at `to`. One sentence when there is no room, the directory needs
  /// another key, or somebody works on it; that ends with `advice`.
  static tl::expected<std::unique_ptr<directory_copy>, std::string> make(
    const std::filesystem::path& directory, const std::filesystem::path& to,
    const storage::store_keys& keys, const std::string& advice = ".");

  directory_copy(const directory_copy&) = delete;
  directory_copy& operator=(const directory_copy&) = delete;
  ~directory_copy();

  const std::filesystem::path& path() const { return path_; }

private:
  directory_copy() = default;

  std::filesystem::path path_;
};

} // namespace touchline::nodes
