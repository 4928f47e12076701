// The file of a backup: two sections, what was copied and an index of it, in pieces with a checksum
// each, compressed, and encrypted when there is a key. docs/operator/upgrade.md has the layout.
#pragma once

#include "nodes/backup/backup_error.hpp"
#include "nodes/configuration/whole_file.hpp"

#include <tl/expected.hpp>

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// The layout that release 0.2.0 reads, and the one that adds compression, tombstones and expiry.
inline constexpr std::uint32_t first_backup_layout = 1;
inline constexpr std::uint32_t backup_layout = 2;

/// Bytes after which a piece is written, before compression. A larger record is a piece of its own.
inline constexpr std::size_t backup_piece_bytes = std::size_t{128} << 10;

/// A piece that says it is longer, compressed or not, is damaged.
inline constexpr std::size_t max_backup_piece_bytes = std::size_t{32} << 20;

/// What backups are encrypted with.
class backup_key {
public:
  /// Makes it of the content of a file, which must have 32 bytes at least. One sentence why not.
  static tl::expected<backup_key, std::string> read(const std::filesystem::path& file);

  const unsigned char* data() const noexcept { return bytes_.data(); }

private:
  std::array<unsigned char, 32> bytes_{};
};

/// A key that may not be there.
using optional_key = std::optional<backup_key>;

/// The sections of a file, in their order.
enum class backup_section : std::uint8_t { records, index };

/// Encrypts or decrypts the pieces of one section; each depends on all before it.
class piece_cipher;

/// Writes a file piece by piece.
class piece_writer {
public:
  /// `out` outlives it, and nothing else is written to it.
  static tl::expected<piece_writer, std::string> begin(whole_file& out, std::uint32_t layout,
                                                       const optional_key& key);

  piece_writer(piece_writer&& other) noexcept;
  piece_writer& operator=(piece_writer&&) = delete;
  ~piece_writer();

  /// The records come first; the index follows when they have ended.
  tl::expected<void, std::string> begin_section(backup_section which);

  /// Adds a piece; `is_last` ends the section.
  tl::expected<void, std::string> add(std::string piece, bool is_last);

  /// After the index.
  tl::expected<void, std::string> end();

private:
  piece_writer(whole_file& out, std::uint32_t layout, const optional_key& key);
  tl::expected<void, std::string> write(std::string_view bytes);

  whole_file* out_;
  std::uint32_t layout_;
  optional_key key_;
  std::unique_ptr<piece_cipher> cipher_;
  std::uint64_t bytes_ = 0;
  std::uint64_t index_at_ = 0;
  std::uint64_t next_piece_ = 0;
};

/// Reads the bytes of a file from `begin` up to, but not including, `end`.
using part_reader
  = std::function<backup_result<std::string>(std::uint64_t begin, std::uint64_t end)>;

/// The content of a file that has the index of another one, of `size` bytes, and none of its
/// records. It is damaged if the other one is. A small file takes one read, a large one up to
/// three.
backup_result<std::string> index_alone(std::uint64_t size, const part_reader& of);

/// Reads a section.
class piece_reader {
public:
  /// One sentence when there is no such file, it is no backup, or the key is missing or another
  /// one. The index of a file that is still being written cannot be read. Messages call the file
  /// `name`.
  static tl::expected<piece_reader, std::string> open(const std::filesystem::path& file,
                                                      const std::string& name, backup_section which,
                                                      const optional_key& key);

  piece_reader(piece_reader&& other) noexcept;
  piece_reader& operator=(piece_reader&& other) noexcept;
  ~piece_reader();

  /// The next piece; nothing behind the last one. One sentence when it is damaged.
  tl::expected<std::optional<std::string>, std::string> next();

  /// Checks the next piece without decompressing it; false after the last one.
  tl::expected<bool, std::string> skip();

private:
  struct closing {
    void operator()(std::FILE* file) const noexcept { std::fclose(file); }
  };

  piece_reader() = default;
  tl::expected<std::optional<std::string>, std::string> next_stored();
  tl::expected<std::string, std::string> read(std::size_t bytes);
  tl::unexpected<std::string> damaged(const std::string& what) const;

  std::string name_;
  std::uint32_t layout_ = 0;
  std::unique_ptr<std::FILE, closing> file_;
  std::unique_ptr<piece_cipher> cipher_;
  std::uint64_t next_piece_ = 0;
  bool at_end_ = false;
};

} // namespace touchline::nodes
