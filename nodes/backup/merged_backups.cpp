#include "nodes/backup/merged_backups.hpp"

#include "actors/runtime/partitions/placement.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace touchline::nodes {

tl::expected<std::unique_ptr<merged_backups>, std::string> merged_backups::open(
  const std::vector<stored_backup>& backups, backup_section which, const optional_key& key,
  std::size_t letters_of) {
  std::unique_ptr<merged_backups> out{
    new merged_backups{backups.empty() ? 1 : backups.front().head.partitions(), letters_of}};
  for (auto& backup : backups) {
    auto reader = piece_reader::open(backup.file, backup.name, which, key);
    if (!reader)
      return tl::unexpected{reader.error()};
    out->sources_.push_back({std::move(*reader), backup});
  }
  return out;
}

/// Reads on to a piece with entities, unless the letters have begun.
tl::expected<void, std::string> merged_backups::refill(source& x) {
  while (!x.has_entity() && !x.at_end && x.piece.letter().empty()) {
    auto bytes = x.reader.next();
    if (!bytes)
      return tl::unexpected{bytes.error()};
    x.next = x.next_letter = 0;
    // Clear() would keep the memory of every record.
    x.piece = BackupPiece{};
    x.at_end = !*bytes;
    if (*bytes && !x.piece.ParseFromString(**bytes))
      return tl::unexpected{std::string{"A backup contains a chunk that cannot be parsed."}};
  }
  return {};
}

bool merged_backups::is_before(const std::string& a, const std::string& b) const {
  return std::pair{actors::partition_of(a, partitions_), std::string_view{a}}
         < std::pair{actors::partition_of(b, partitions_), std::string_view{b}};
}

tl::expected<bool, std::string> merged_backups::next_entity(std::string& address) {
  for (;;)
    if (auto found = next_address(address); !found || !*found || find_replaced_parts())
      return found;
}

tl::expected<bool, std::string> merged_backups::next_address(std::string& address) {
  const std::string* first = nullptr;
  for (auto& x : sources_) {
    do {
      if (auto done = refill(x); !done)
        return tl::unexpected{done.error()};
    } while (x.has_entity() && x.entity().address() == address_ && ++x.next > 0);
    if (x.has_entity() && (!first || is_before(x.entity().address(), *first)))
      first = &x.entity().address();
  }
  if (!first)
    return false;
  address = address_ = std::string{*first};
  position_ = 1;
  dates_ = {};
  parts_.clear();
  return true;
}

/// False if all parts of the entity are replaced.
bool merged_backups::find_replaced_parts() {
  auto until = std::numeric_limits<std::uint64_t>::max();
  auto is_left = false;
  for (auto i = sources_.size(); i > 0; --i) {
    auto& x = sources_[i - 1];
    x.valid_until = until;
    const auto has_it = x.has_entity() && x.entity().address() == address_;
    is_left = is_left || (has_it && until > 0);
    if (x.backup.head.is_full_again())
      until = std::min<std::uint64_t>(
        until, has_it && x.entity().has_deleted_ms() ? x.entity().first() : 0);
  }
  return is_left;
}

/// The tombstone at `valid_until` comes from the later backup.
tl::expected<bool, std::string> merged_backups::has_valid_part(source& x) {
  return refill(x).map([&] {
    return x.has_entity() && x.entity().address() == address_
           && (x.entity().has_deleted_ms() ? x.entity().last() < x.valid_until
                                           : x.entity().last() <= x.valid_until);
  });
}

tl::expected<bool, std::string> merged_backups::next_records(BackupEntity& out) {
  if (parts_.empty())
    if (auto found = read_part(); !found || !*found)
      return found;
  out = std::move(parts_.front());
  parts_.pop_front();
  return true;
}

tl::expected<bool, std::string> merged_backups::read_part() {
  for (std::size_t i = 0; i < sources_.size(); ++i) {
    auto& x = sources_[i];
    const auto is_there = has_valid_part(x);
    if (!is_there)
      return tl::unexpected{is_there.error()};
    if (!*is_there)
      continue;
    auto out = std::move(*x.piece.mutable_entity(x.next++));
    // A tombstone has the position of the last record, which may never have been copied.
    const auto follows
      = out.has_deleted_ms() ? out.first() + 1 >= position_ : out.first() == position_;
    if (!follows || out.last() < out.first())
      return tl::unexpected{"Records " + std::to_string(position_) + " onwards of " + address_
                            + " are missing from the backups."};
    position_ = out.last() + 1;
    dates_.add(std::move(out), x.backup,
               i + 1 < sources_.size() ? &sources_[i + 1].backup : nullptr, parts_);
    return true;
  }
  return false;
}

tl::expected<bool, std::string> merged_backups::next_letter_of(source& x, BackupLetter& out) {
  while (x.next_letter == x.piece.letter_size() && !x.at_end) {
    // Also over entities, when somebody wants the letters alone.
    x.piece.Clear();
    x.next = x.next_letter = 0;
    if (auto done = refill(x); !done)
      return tl::unexpected{done.error()};
  }
  if (x.next_letter == x.piece.letter_size())
    return false;
  out = std::move(*x.piece.mutable_letter(x.next_letter++));
  return true;
}

tl::expected<bool, std::string> merged_backups::next_letter(BackupLetter& out) {
  for (auto i = sources_.size() - std::min(sources_.size(), letters_of_); i < sources_.size();
       ++i) {
    auto found = next_letter_of(sources_[i], out);
    if (!found || *found)
      return found;
  }
  return false;
}

} // namespace touchline::nodes
