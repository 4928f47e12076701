// The keys and payloads of the tables `archive` and `index`. See docs/adr/0067-the-archive.md.
#pragma once

#include "storage/layout.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::storage {

// -- blocks -------------------------------------------------------------------
// Key: the address and the first position. Payload: the last position, then one compressed frame
// of the records, each after its length.

/// Consecutive records of one entity, uncompressed.
class record_block {
public:
  /// An empty block whose first record will have position `first`.
  explicit record_block(std::uint64_t first) noexcept : first_{first}, next_{first} {}

  /// Reads a stored block; nothing if it is damaged.
  static std::optional<record_block> decode(std::uint64_t first, std::string_view payload);

  /// The payload to store.
  std::string encode() const;

  /// Adds the record at `next()`.
  void add(std::string_view record);

  /// Visits the records from position `from` on. False if the visitor stopped it.
  bool visit(std::uint64_t from,
             const std::function<bool(std::uint64_t, std::string_view)>& visitor) const;

  std::uint64_t first() const noexcept { return first_; }
  /// One past the last position.
  std::uint64_t next() const noexcept { return next_; }
  std::size_t size_bytes() const noexcept { return bytes_.size(); }

private:
  std::uint64_t first_;
  std::uint64_t next_;
  std::string bytes_;
};

/// What can be told of a stored block without decompressing it.
struct block_head {
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  /// Before compression.
  std::size_t size_bytes = 0;
};

/// Nothing if the key or the payload is not that of a block.
std::optional<block_head> head_of_block(std::string_view key, std::string_view payload) noexcept;

// -- the index ----------------------------------------------------------------
// An id row says that an entity has archived records of a flow or command in a window of its
// stream. Its key has only hashes and its payload is empty, so a match has to be confirmed in the
// records. An entity row leads from the hash of an address to the address. The other rows are
// described in flow_rows.hpp.

/// Positions in one window.
inline constexpr std::uint64_t index_window = 64;

/// Bytes of a hash in the index, and of the owner at the end of an id row's key.
inline constexpr std::size_t index_hash_bytes = 4;
inline constexpr std::size_t index_owner_bytes = 2;

/// The hash of an id or address. It is stored, so it can never change.
std::uint32_t index_hash(std::string_view text) noexcept;

/// The start of the keys of an id's rows, for all entities or for one.
std::string id_row_prefix(std::string_view id);
std::string id_row_prefix(std::string_view id, std::string_view address);

/// The key of an id row. `owner` is a short address of the same group as `address`, by which
/// copies and sums assign the row to that group.
std::string id_row_key(std::string_view id, std::string_view address, std::uint64_t position,
                       std::string_view owner);

/// Where an id row points.
struct id_row {
  std::string_view address_hash;
  /// The window's first position, which may be 0.
  std::uint64_t first = 0;
};

/// Nothing if the key is not that of an id row.
std::optional<id_row> read_id_row(std::string_view key) noexcept;

/// The start of the keys of all entity rows, or of those with this `id_row::address_hash`.
std::string entity_row_prefix(std::string_view address_hash = {});

/// The key of an entity row.
std::string entity_row_key(std::string_view address);

/// The payload of an entity row: which of its archived records still have id rows.
struct indexed_records {
  std::uint64_t first = 1;
  /// When the record at `first` was handled. Nothing if no record has id rows.
  std::optional<std::int64_t> oldest_ms;

  std::string encode() const;
  static std::optional<indexed_records> decode(std::string_view payload) noexcept;
};

/// The first bytes of the keys of the rows in flow_rows.hpp, and the bytes before the address in a
/// block row's key.
inline constexpr char count_row_tag = 'c';
inline constexpr char beginnings_row_tag = 'b';
inline constexpr char set_aside_row_tag = 'd';
inline constexpr std::size_t block_row_head_bytes = 1 + 2 * position_bytes;

/// The address that decides which group a row of the index belongs to; empty if the key is not
/// valid.
std::string_view owner_of_index_row(std::string_view key) noexcept;

} // namespace touchline::storage
