// The file in which LMDB notes who reads: it is written through a map, where a lack of room is no
// error but the end of the process.
#pragma once

#include "storage/error.hpp"

#include <tl/expected.hpp>

#include <filesystem>

namespace touchline::storage {

/// Gives the table in the file `path` blocks for so many readers, which can be written
/// whatever becomes of the disk. Some file systems (btrfs, XFS) write a changed block to a new
/// place, always or once it is shared with a copy: there the table is made anew, unless another
/// process has it open. Fails when there is neither room nor a table.
tl::expected<void, storage_error> reserve_reader_table(const std::filesystem::path& path,
                                                       unsigned readers);

} // namespace touchline::storage
