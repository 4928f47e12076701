// The minute book of a season: a public view of its history, with one sentence for each fact. Its
// wording is released, and stays as it is.
#pragma once

#include "messages/runtime/record.pb.h"
#include "server/history/history_reader.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// The most entries of one answer.
inline constexpr std::size_t max_minutes = 1'000;

/// One entry.
struct minute {
  /// Of the record; several entries may share it.
  std::uint64_t position = 0;
  std::int64_t handled_ms = 0;
  /// Who caused it; nobody when it followed from something else.
  Origin by;
  /// "Ash against Elm was moved from 2026-12-13 to 2026-12-20 20:00."
  std::string text;
  /// As it was given; empty for none.
  std::string reason;
  /// Number of the match; 0 when it is about none.
  std::uint32_t match = 0;
  /// Keys of those whom it is about; none for the whole season.
  std::vector<std::string> teams;
  /// Only these teams and the league's administrators may read the reason.
  bool has_private_reason = false;
};

/// A place in the minute book: before the entry `index` of the record at `position`.
struct minute_place {
  std::uint64_t position = 0;
  std::size_t index = 0;
};

/// Which entries are wanted.
struct minute_filter {
  /// Number of a match; 0 for all.
  std::uint32_t match = 0;
  /// Key of a team; empty for all.
  std::string team = {};
  /// Only those before this place; position 0 for the newest.
  minute_place before = {};
  std::size_t limit = max_minutes;
};

struct minute_page {
  /// The newest last.
  std::deque<minute> minutes;
  /// Set if there are earlier ones.
  std::optional<minute_place> next;
};

/// The newest entries of a season. `address` is that of its fixture manager.
storage::result<minute_page> read_minutes(history_reader& reader, const std::string& address,
                                          const minute_filter& wanted);

} // namespace touchline::server
