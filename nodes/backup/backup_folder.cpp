#include "nodes/backup/backup_folder.hpp"

#include "nodes/records/flow_text.hpp"
#include "storage/streams/stored_time.hpp"

#include <algorithm>

namespace touchline::nodes {

namespace {

std::string padded_number(std::uint32_t x) {
  constexpr std::size_t digits = 4;
  auto number = std::to_string(x);
  number.insert(0, digits - std::min(digits, number.size()), '0');
  return number;
}

std::string numbered_name(const BackupHead& head, const std::string& label) {
  const auto version = head.purges() == 0 ? "" : 'v' + padded_number(head.purges() + 1) + '-';
  return padded_number(head.number()) + '-' + version + label + backup_extension;
}

/// A time without colons and spaces, for a file name.
std::string time_label(std::string time) {
  std::ranges::replace(time, ' ', 'T');
  std::erase(time, ':');
  return time + 'Z';
}

void bound_head_times(BackupHead& head) {
  head.set_moment_ms(storage::bounded_time(head.moment_ms()));
  head.set_ahead_ms(storage::bounded_time(head.ahead_ms()));
  head.set_behind_ms(storage::bounded_time(head.behind_ms()));
  if (head.has_date_ms())
    head.set_date_ms(storage::bounded_time(head.date_ms()));
  if (head.has_late_from_ms())
    head.set_late_from_ms(storage::bounded_time(head.late_from_ms()));
}

} // namespace

std::int64_t date_of(const BackupHead& head) {
  return head.has_date_ms() ? head.date_ms() : head.moment_ms();
}

BackupPeriod period_of(std::int64_t from_ms, std::int64_t until_ms) {
  BackupPeriod out;
  out.set_from_ms(from_ms);
  out.set_until_ms(until_ms);
  return out;
}

BackupPeriod written_period(const BackupEntity& part, std::int64_t date_ms) {
  return part.has_written() ? part.written() : period_of(date_ms, date_ms);
}

void set_written(BackupEntity& part, const std::optional<BackupPeriod>& period) {
  if (period)
    *part.mutable_written() = *period;
  else
    part.clear_written();
}

bool is_written_in(const BackupEntity& part, const std::optional<BackupPeriod>& period) {
  if (!period || !part.has_written())
    return !period && !part.has_written();
  return part.written().from_ms() == period->from_ms()
         && part.written().until_ms() == period->until_ms();
}

tl::expected<void, std::string> read_backup_head(stored_backup& x, const optional_key& key) {
  auto index = piece_reader::open(x.file, x.name, backup_section::index, key);
  if (!index)
    return tl::unexpected{index.error()};
  auto first = index->next();
  if (!first)
    return tl::unexpected{first.error()};
  BackupPiece piece;
  if (!*first || !piece.ParseFromString(**first) || !piece.has_head())
    return tl::unexpected{"The backup " + x.name
                          + " is damaged: its header is missing or unreadable."};
  if (piece.head().format() < first_backup_layout || piece.head().format() > backup_layout)
    return tl::unexpected{"The backup " + x.name + " was made by a newer version of Touchline, "
                          + piece.head().version() + ". Use that version to read it."};
  if (piece.head().partitions() == 0)
    return tl::unexpected{"The backup " + x.name + " is damaged: its header has no partitions."};
  x.head = std::move(*piece.mutable_head());
  bound_head_times(x.head);
  return {};
}

std::string dated_backup_name(const BackupHead& head) {
  constexpr auto with_seconds = std::string_view{"2026-12-23 14:30:00"}.size();
  return numbered_name(head, time_label(time_text(date_of(head)).substr(0, with_seconds)));
}

std::string fixed_backup_name(const BackupHead& head) {
  if (head.earliest_ms() != 0)
    return numbered_name(head, "since-" + time_label(time_text(head.earliest_ms())));
  if (head.since() != 0)
    return numbered_name(head, "merged");
  // Also if it is full again, so that two writers cannot choose different names.
  return numbered_name(head, head.number() == 1 ? "full" : "incremental");
}

} // namespace touchline::nodes
