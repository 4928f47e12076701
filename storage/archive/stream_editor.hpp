// How the stored values of one entity are changed in place; see `archive_request::rewrite`.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::storage {

/// Each function returns the new bytes, or nothing if the value stays. They are called in this
/// order, and must not call the store.
class stream_editor {
public:
  virtual ~stream_editor() = default;

  /// Gets the snapshot, if there is one.
  virtual void begin(std::string_view snapshot) = 0;

  /// Called for every record, in order.
  virtual std::optional<std::string> edit_record(std::uint64_t position, std::string_view bytes)
    = 0;

  /// Called only if all records have been visited.
  virtual std::optional<std::string> edit_snapshot() = 0;
  virtual std::optional<std::string> edit_dead_letter(std::string_view bytes) = 0;
  virtual std::optional<std::string> edit_tombstone(std::string_view bytes) = 0;
};

struct stream_rewrite {
  std::string address;
  /// Each step starts from the first record, with a new editor.
  std::function<std::unique_ptr<stream_editor>()> make_editor;
  /// Makes the command's record that each step with changes appends. Records are then archived
  /// before they are changed, because replaying a log over a changed row of `streams` would be
  /// refused. Leave it empty for a store that is not in use: its rows are changed wherever they
  /// are.
  std::function<std::string(std::uint64_t position)> make_record = {};
  /// For an address without records: the position of a tombstone to write, or 0 to remove it.
  std::optional<std::uint64_t> tombstone_position = {};
  std::string tombstone_record = {};
};

} // namespace touchline::storage
