// A folder for data that a command needs only while it runs.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <string>
#include <system_error>

namespace touchline::nodes {

/// A private folder in TMPDIR that is removed with the object. Its path is empty on failure.
class temporary_folder {
public:
  explicit temporary_folder(const std::string& prefix) {
    std::error_code failed;
    auto name = (std::filesystem::temp_directory_path(failed) / (prefix + "-XXXXXX")).string();
    if (!failed && ::mkdtemp(name.data()) != nullptr)
      path_ = name;
  }
  temporary_folder(const temporary_folder&) = delete;
  temporary_folder& operator=(const temporary_folder&) = delete;
  ~temporary_folder() {
    std::error_code ignored;
    if (!path_.empty())
      std::filesystem::remove_all(path_, ignored);
  }

  const std::filesystem::path& path() const noexcept { return path_; }

private:
  std::filesystem::path path_;
};

} // namespace touchline::nodes
