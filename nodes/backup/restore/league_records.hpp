// Where the records of a league come from when it is built anew.
#pragma once

#include "nodes/backup/backup.pb.h"

#include <tl/expected.hpp>

#include <string>

namespace touchline::nodes {

/// Goes through the entities of a league once. Errors are one sentence.
class league_records {
public:
  league_records() = default;
  league_records(const league_records&) = delete;
  league_records& operator=(const league_records&) = delete;
  virtual ~league_records() = default;

  /// Goes on to the next entity, whatever was left of the one before; false when there is none.
  virtual tl::expected<bool, std::string> next_entity(std::string& address) = 0;

  /// The next records of the entity, which begin with its first one; false when there are no more.
  /// If `out.has_deleted_ms()`, it is a tombstone instead and has no records.
  virtual tl::expected<bool, std::string> next_records(BackupEntity& out) = 0;

  /// The next dead letter, when there are no more entities; false when there is none. One may come
  /// again: the later one counts.
  virtual tl::expected<bool, std::string> next_letter(BackupLetter& out) = 0;
};

} // namespace touchline::nodes
