// The file in which a server remembers its alert emails across restarts.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>

namespace touchline::storage {
class file_descriptor;
} // namespace touchline::storage

namespace touchline::operator_alerts {

/// The file always has this size, and is overwritten in place, so a full disk does not affect it.
inline constexpr size_t alert_file_bytes = 8'192;

/// What the file holds.
struct saved_alerts {
  /// If this is still set at a start, the previous process did not shut down.
  bool is_running = false;
  /// Attempts to send since the last success, and when the latest began, by the steady clock. All
  /// processes share that clock until the machine restarts.
  uint32_t attempts = 0;
  int64_t attempted_ms = 0;
  /// From `alert_book::save`.
  std::string book = {};

  friend bool operator==(const saved_alerts&, const saved_alerts&) = default;
};

/// `alerts` in a data directory. It is not synced: losing a write costs at most one more email.
class alert_file {
public:
  enum class outcome : uint8_t { opened, in_use, failed };

  explicit alert_file(const std::filesystem::path& directory);
  ~alert_file();

  /// Opens and locks the file. It does not create the directory.
  outcome open();
  bool is_open() const noexcept { return static_cast<bool>(file_); }
  const std::filesystem::path& path() const noexcept { return path_; }

  /// The defaults if the file is new or damaged.
  saved_alerts read() const;

  /// Returns whether it was written.
  bool write(const saved_alerts& x);

private:
  std::filesystem::path path_;
  std::unique_ptr<storage::file_descriptor> file_;
};

} // namespace touchline::operator_alerts
