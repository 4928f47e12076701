// One step of archiving: what `store::plan_archiving` is asked, and what it answers.
#pragma once

#include "storage/archive/stream_editor.hpp"
#include "storage/write_batch.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::storage {

/// When records are archived, and how long their ids are kept.
struct archive_options {
  /// An entity's records are archived when it has written none for this long.
  std::int64_t after_ms = 10'000;
  /// How long archived commands and flows can be found by their ids; 0 for ever.
  std::int64_t keep_ids_ms = 0;
  /// A block takes no further record once it has this many bytes, before compression.
  std::size_t block_bytes = std::size_t{128} << 10;
  /// A step takes no further block once it has this many operations or new id rows. Each id row
  /// changes another page of the index.
  std::size_t step_operations = 4'096;
  std::size_t step_id_rows = 512;
};

/// A busy entity's full blocks are archived after this many times `after_ms`.
inline constexpr std::int64_t busy_archive_factor = 6;

/// A few records wait this many times `after_ms` before a large block is rewritten for them.
inline constexpr std::int64_t merge_archive_factor = 60;

struct archive_request {
  archive_options options;
  std::int64_t now_ms = 0;
  /// The addresses of the group.
  std::function<bool(std::string_view address)> filter;
  /// An address of `index_owner_bytes` that satisfies `filter`, and is always the same for it.
  std::string owner;
  /// Empty for the first step of a pass, then `archive_step::next_cursor`.
  std::string cursor;
  /// Archives records whatever their age.
  bool everything = false;
  /// Also looks for ids to forget, which visits every archived entity.
  bool expires_ids = false;
  /// Instead of a pass, changes the stored values of one entity, which must not write meanwhile.
  /// The same request is repeated until `archive_step::at_end`.
  std::optional<stream_rewrite> rewrite = {};
};

struct archive_step {
  /// Must be readable in the store, or have failed, before the next step is planned.
  write_batch batch;
  std::string next_cursor;
  /// The pass is complete.
  bool at_end = false;
  /// Something was passed over that a later pass has to do.
  bool is_pending = false;
  /// Records that the batch archives.
  std::uint64_t records = 0;
  /// Entities that it gives a tombstone.
  std::vector<std::string> deleted;
  /// Dead letters of deleted entities that it removes.
  std::vector<std::string> dropped_letters;
  /// Entities that were left as they are because they are damaged.
  std::vector<storage_error> damage;
};

} // namespace touchline::storage
