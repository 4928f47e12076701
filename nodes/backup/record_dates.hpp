// When the records in a backup were really written, although a wrong clock may have dated some of
// them (docs/adr/0082-backups-by-position.md).
#pragma once

#include "nodes/backup/backup_folder.hpp"
#include "storage/streams/record_facts.hpp"

#include <cstdint>
#include <deque>
#include <optional>

namespace touchline::nodes {

/// Compares the dates of one entity's records with the backups that hold them.
class record_dates {
public:
  /// Takes the entity's next part, which is in `backup`, and appends it to `out`. It is split where
  /// the records need different values of `written`. `next` is the following backup, or null.
  void add(BackupEntity part, const stored_backup& backup, const stored_backup* next,
           std::deque<BackupEntity>& out);

private:
  /// Nothing if the record's own date is right.
  std::optional<BackupPeriod> correct(const BackupEntity& part, const storage::record_facts& x,
                                      const stored_backup& backup, std::int64_t until_ms);
  std::optional<BackupPeriod> real_period(const storage::record_facts& x, bool is_tombstone,
                                          const stored_backup& backup, std::int64_t until_ms) const;

  /// The entity's earlier records were not written before this time.
  std::int64_t previous_ms_ = 0;
};

} // namespace touchline::nodes
