// A folder below the current one for the data of a benchmark, removed at its end.
#pragma once

#include <cstdlib>
#include <filesystem>

namespace touchline::bench {

class scratch_folder {
public:
  scratch_folder() {
    auto name = (std::filesystem::current_path() / "touchline-bench-XXXXXX").string();
    path_ = mkdtemp(name.data());
  }
  scratch_folder(const scratch_folder&) = delete;
  scratch_folder& operator=(const scratch_folder&) = delete;
  ~scratch_folder() { std::filesystem::remove_all(path_); }
  const std::filesystem::path& path() const { return path_; }

private:
  std::filesystem::path path_;
};

} // namespace touchline::bench
