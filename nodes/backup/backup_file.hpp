// One backup while it is written: in its place when it is complete, on disk, and was read back.
#pragma once

#include "nodes/backup/places/backup_place.hpp"
#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// The checksum by which a backup knows the last record that it has of an entity.
std::uint64_t record_sum(std::string_view record);

/// Takes records and tombstones by partition and address, and then dead letters. Holds one piece in
/// memory. An unfinished file is removed.
class backup_file {
public:
  /// `place` outlives it. The layout is `head.format()`.
  static tl::expected<std::unique_ptr<backup_file>, std::string> create(backup_place& place,
                                                                        BackupHead head,
                                                                        const optional_key& key);

  backup_file(const backup_file&) = delete;
  backup_file& operator=(const backup_file&) = delete;

  /// What it will say of itself; it counts entities and records by itself.
  BackupHead& head() noexcept { return head_; }

  /// Adds a record, which follows the one before or is of another entity. `written` is for one
  /// whose date is wrong.
  tl::expected<void, std::string> add(const std::string& address, std::uint64_t position,
                                      const std::string& record,
                                      const std::optional<BackupPeriod>& written = {});
  /// Adds a tombstone, which is not before the entity's last record. Only in layout 2.
  tl::expected<void, std::string> add_tombstone(const storage::tombstone& x,
                                                const std::optional<BackupPeriod>& written = {});
  tl::expected<void, std::string> add_letter(BackupLetter letter);

  /// Reads the file back and publishes it in its place.
  backup_result<stored_backup> finish();

private:
  backup_file(backup_place& place, std::filesystem::path path, std::unique_ptr<whole_file> file,
              std::unique_ptr<piece_writer> out, BackupHead head, const optional_key& key);
  BackupEntity& begin_part(const std::string& address, std::uint64_t position);
  tl::expected<void, std::string> write_piece(std::size_t at_least);
  tl::expected<void, std::string> write_index();

  backup_place& place_;
  std::filesystem::path path_;
  std::unique_ptr<whole_file> file_;
  std::unique_ptr<piece_writer> out_;
  BackupHead head_;
  optional_key key_;
  BackupPiece piece_;
  std::size_t piece_bytes_ = 0;
  std::string address_;
};

} // namespace touchline::nodes
