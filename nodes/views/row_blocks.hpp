// Sorted rows in compressed blocks. The keys are inside the blocks, which are stored by number, so
// an encrypted store hides them too. Only each block's first key and row count stay in memory.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "storage/store.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// A block is split beyond this size, before compression. A larger row gets a block of its own.
inline constexpr std::size_t row_block_bytes = std::size_t{16} << 10;
/// Decompressed blocks in memory. One more replaces the one that was used longest ago.
inline constexpr std::size_t max_cached_row_blocks = 256;

/// The keys from `from` up to, but not including, `to`.
struct key_range {
  std::string from;
  std::string to;

  /// The keys that begin with `prefix`, whose first byte must not be 255.
  static key_range with_prefix(std::string prefix);

  /// Leaves out `key` and everything before it.
  void start_after(std::string_view key);
};

struct row_change {
  /// Nothing removes the row.
  std::optional<std::string> value;
  bool existed = false;
};

using row_changes = std::map<std::string, row_change, std::less<>>;

/// Returns false to stop. It must not change the rows.
using row_visitor = std::function<bool(std::string_view key, std::string_view value)>;

/// Not thread safe. After a failed read, `failure` is set and no result can be trusted.
class row_blocks {
public:
  /// Reads the list of blocks, and completes a merge that was interrupted.
  explicit row_blocks(std::unique_ptr<storage::store> from);

  /// False if the visitor stopped it.
  bool scan(const key_range& range, const row_visitor& visit);

  uint64_t count(const key_range& range);

  /// Moves the first of `changes` into the blocks, in one transaction of bounded size. Call it
  /// until none are left. The first call stores all of them, so a crash never leaves only some.
  storage::result<void> merge_step(row_changes& changes);

  /// Copies the blocks to an empty store, and continues with that. No merge may be under way.
  storage::result<void> move_to(std::unique_ptr<storage::store> target);

  std::size_t size() const noexcept { return directory_.size(); }
  const std::optional<storage::storage_error>& failure() const noexcept { return failure_; }
  void trim() noexcept { store_->trim(); }

private:
  using row_list = std::vector<std::pair<std::string_view, std::string_view>>;

  struct heading {
    uint32_t number = 0;
    uint32_t rows = 0;
  };
  using directory = std::map<std::string, heading, std::less<>>;

  struct block {
    std::string bytes;
    row_list rows;
  };

  struct merge_plan;

  std::string read_value(const std::string& name);
  std::string read_compressed(const std::string& name);
  std::shared_ptr<const block> read_block(const heading& x);
  directory::const_iterator block_of(std::string_view key) const;
  void plan_next_blocks(merge_plan& plan);
  void add_blocks(merge_plan& plan, const row_list& merged);
  uint64_t add_pending(merge_plan& plan) const;

  std::unique_ptr<storage::store> store_;
  /// By first key.
  directory directory_;
  /// Blocks are numbered from 0 to below this.
  uint32_t numbers_ = 0;
  std::vector<uint32_t> free_numbers_;
  /// The stored pieces of the changes that are being merged.
  uint64_t pending_pieces_ = 0;
  /// By number; null for a block that has been replaced.
  actors::recent_table<std::shared_ptr<const block>> cache_{max_cached_row_blocks};
  std::optional<storage::storage_error> failure_;
};

} // namespace touchline::nodes
