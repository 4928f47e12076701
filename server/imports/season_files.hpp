// Season files on the local disk.
#pragma once

#include "league/files/season_reader.hpp"

#include <tl/expected.hpp>

#include <filesystem>
#include <string>

namespace touchline::server {

/// The file's content, or why it cannot be read: it does not exist, or is too large.
tl::expected<std::string, std::string> read_season_bytes(const std::filesystem::path& file);

/// The seasons of a file that is only read and not stored. Faulty rows are in their `left_out`.
tl::expected<league::file_contents, std::string> read_season_file(
  const std::filesystem::path& file, const league::reading_choice& choice);

} // namespace touchline::server
