// Reads the backups of a series as if they were one.
#pragma once

#include "nodes/backup/backup_folder.hpp"
#include "nodes/backup/record_dates.hpp"
#include "nodes/backup/restore/league_records.hpp"

#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Has one piece of each backup in memory. A backup that is full again replaces the records of the
/// earlier ones, except those of deleted entities, which it cannot have. An entity of which it has
/// not even a tombstone is left out: that is an erased account, which now has a pseudonym. Parts
/// whose dates are wrong have `written`, and may lack `last_sum` unless they are from an index.
class merged_backups final : public league_records {
public:
  /// `which` of their sections; an index has positions and no records. `backups` is a series from
  /// its beginning on. A moment before the newest one may have had the dead letters of
  /// `letters_of` backups.
  static tl::expected<std::unique_ptr<merged_backups>, std::string> open(
    const std::vector<stored_backup>& backups, backup_section which, const optional_key& key,
    std::size_t letters_of = 1);

  /// By partition and address.
  tl::expected<bool, std::string> next_entity(std::string& address) override;
  tl::expected<bool, std::string> next_records(BackupEntity& out) override;

  /// Those of the newest backups, the newest last.
  tl::expected<bool, std::string> next_letter(BackupLetter& out) override;

private:
  /// One backup, and how far it was read.
  struct source {
    piece_reader reader;
    stored_backup backup;
    /// A later backup replaces the present entity's records after this position.
    std::uint64_t valid_until = 0;
    BackupPiece piece = {};
    int next = 0;
    int next_letter = 0;
    bool at_end = false;

    bool has_entity() const { return next < piece.entity_size(); }
    const BackupEntity& entity() const { return piece.entity(next); }
  };

  merged_backups(std::uint32_t partitions, std::size_t letters_of)
    : partitions_{partitions},
      letters_of_{letters_of} {}

  tl::expected<void, std::string> refill(source& x);
  tl::expected<bool, std::string> next_address(std::string& address);
  bool find_replaced_parts();
  tl::expected<bool, std::string> has_valid_part(source& x);
  tl::expected<bool, std::string> next_letter_of(source& x, BackupLetter& out);
  tl::expected<bool, std::string> read_part();
  bool is_before(const std::string& a, const std::string& b) const;

  std::uint32_t partitions_;
  std::size_t letters_of_;
  std::vector<source> sources_;
  std::string address_;
  /// Of the next record of the entity.
  std::uint64_t position_ = 1;
  record_dates dates_;
  /// What is left of the part that was read last.
  std::deque<BackupEntity> parts_;
};

} // namespace touchline::nodes
