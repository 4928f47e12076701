// Reads an entity's records wherever they are: in table `streams`, or in blocks of `archive`.
//
// No read sees both tables at one moment. Records only ever move from `streams` to `archive`, and
// from either to behind a tombstone, so looking in that order cannot miss one.
#pragma once

#include "storage/archive/archive_layout.hpp"
#include "storage/streams/ordered_store.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::storage {

/// The functions with the names of those of `store` implement them.
class archive_reader {
public:
  explicit archive_reader(const ordered_store& from) noexcept : from_{from} {}

  result<read_progress> read_stream(std::string_view address, std::uint64_t from,
                                    const read_limits& limits, const record_visitor& visit) const;
  result<std::uint64_t> last_position(std::string_view address) const;
  result<std::vector<std::string>> addresses(std::string_view prefix, std::string_view after,
                                             std::size_t limit) const;

  /// Visits the records from position `first` to `last`, until the visitor returns false.
  result<void> read_range(std::string_view address, std::uint64_t first, std::uint64_t last,
                          const record_visitor& visit) const;

  /// The position of the entity's tombstone; 0 if it has none.
  result<std::uint64_t> deleted_up_to(std::string_view address) const;

  /// The position of the last record in table `streams`; 0 if there is none.
  result<std::uint64_t> last_unarchived(std::string_view address) const;

  /// The entity's last block, if it has one.
  result<std::optional<block_head>> last_block(std::string_view address) const;

  /// The block that holds `position`, if there is one.
  result<std::optional<record_block>> block_with(std::string_view address,
                                                 std::uint64_t position) const;

  /// The last archived record that handled or answered a command, if its id is still kept.
  result<std::optional<std::uint64_t>> find_command(std::string_view address,
                                                    std::string_view id) const;

  /// Adds the windows that may have archived records of a flow, until `out` has `limit`.
  result<void> find_flow(std::string_view id, std::size_t limit,
                         std::vector<record_range>& out) const;

  /// Visits the keys and payloads of the rows that begin with `prefix`, until the visitor returns
  /// false. It reads in pieces, so it may see more than one state of the store.
  result<void> visit_rows(table where, const std::string& prefix,
                          const stream_row_visitor& visit) const;

private:
  using step = ordered_store::scan_step;

  result<std::optional<block_head>> block_before(std::string_view address, std::uint64_t end,
                                                 std::string* payload) const;
  result<std::vector<std::string>> index_keys(const std::string& prefix, std::size_t limit) const;

  const ordered_store& from_;
};

} // namespace touchline::storage
