// A sorted table whose changes collect in memory, and are saved together.
#pragma once

#include "nodes/views/row_blocks.hpp"

namespace touchline::nodes {

/// The memory for unsaved changes grows with the table, within these limits.
inline constexpr std::size_t min_unsaved_row_bytes = std::size_t{4} << 20;
inline constexpr std::size_t max_unsaved_row_bytes = std::size_t{64} << 20;

/// After a crash it opens as it was when a save began. Not thread safe.
class row_table {
public:
  explicit row_table(std::unique_ptr<storage::store> from) : blocks_{std::move(from)} {}

  std::optional<std::string> find(const std::string& key);
  void scan(const key_range& range, const row_visitor& visit);
  uint64_t count(const key_range& range);

  /// Sets or removes a row without reading it. Counts rely on `existed` being right.
  void change(std::string key, row_change to);

  /// The same for a caller that does not know whether the row exists.
  void set(const std::string& key, std::optional<std::string> value);

  bool has_unsaved_changes() const noexcept { return !recent_.empty() || is_saving(); }
  bool is_saving() const noexcept { return !saving_.empty(); }

  /// The memory of the changes since the last save began, as a multiple of its limit.
  std::size_t times_full() const noexcept;

  /// Continues the save that is under way, or begins one. The table can be used between steps.
  storage::result<void> save_step();

  row_blocks& blocks() noexcept { return blocks_; }

private:
  row_blocks blocks_;
  /// `recent_` overrides `saving_`, which overrides the blocks.
  row_changes saving_;
  row_changes recent_;
  std::size_t recent_bytes_ = 0;
};

} // namespace touchline::nodes
