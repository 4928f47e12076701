#include "nodes/backup/backup_file.hpp"

#include "storage/private_files.hpp"
#include "storage/streams/record_facts.hpp"
#include "text/program_name.hpp"

#include <xxhash.h>

#include <system_error>
#include <tuple>
#include <utility>

namespace touchline::nodes {

namespace {

/// Small, because a new backup holds one parsed piece of every earlier index.
constexpr std::size_t index_piece_bytes = std::size_t{16} << 10;

bool is_whole_part(const BackupEntity& x) {
  if (x.has_deleted_ms())
    return x.record().empty() && record_sum(x.tombstone()) == x.last_sum();
  const auto count = static_cast<std::uint64_t>(x.record_size());
  return count > 0 && count == x.last() - x.first() + 1
         && record_sum(*x.record().rbegin()) == x.last_sum();
}

} // namespace

std::uint64_t record_sum(std::string_view record) {
  return XXH3_64bits(record.data(), record.size());
}

backup_file::backup_file(backup_place& place, std::filesystem::path path,
                         std::unique_ptr<whole_file> file, std::unique_ptr<piece_writer> out,
                         BackupHead head, const optional_key& key)
  : place_{place},
    path_{std::move(path)},
    file_{std::move(file)},
    out_{std::move(out)},
    head_{std::move(head)},
    key_{key} {}

tl::expected<std::unique_ptr<backup_file>, std::string> backup_file::create(
  backup_place& place, BackupHead head, const optional_key& key) {
  auto path = place.file_for(head);
  auto created = whole_file::create(path, false, storage::private_file_mode);
  if (!created)
    return tl::unexpected{created.error()};
  auto file = std::make_unique<whole_file>(std::move(*created));
  // Some file systems have no owners; the backup is usable all the same.
  if (auto empty = file->written_so_far())
    std::ignore = storage::give_to_owner_of_parent(*empty);
  auto out = piece_writer::begin(*file, head.format(), key);
  if (!out)
    return tl::unexpected{out.error()};
  if (auto begun = out->begin_section(backup_section::records); !begun)
    return tl::unexpected{begun.error()};
  head.set_application(program_name());
  head.clear_entities();
  head.clear_records();
  return std::unique_ptr<backup_file>{
    new backup_file{place, std::move(path), std::move(file),
                    std::make_unique<piece_writer>(std::move(*out)), std::move(head), key}};
}

BackupEntity& backup_file::begin_part(const std::string& address, std::uint64_t position) {
  if (address != address_) {
    address_ = address;
    head_.set_entities(head_.entities() + 1);
  }
  auto& part = *piece_.add_entity();
  part.set_address(address);
  part.set_first(position);
  piece_bytes_ += address.size();
  return part;
}

tl::expected<void, std::string> backup_file::add(const std::string& address, std::uint64_t position,
                                                 const std::string& record,
                                                 const std::optional<BackupPeriod>& written) {
  head_.set_records(head_.records() + 1);
  const auto continues = address == address_ && !piece_.entity().empty()
                         && !piece_.entity().rbegin()->has_deleted_ms()
                         && is_written_in(*piece_.entity().rbegin(), written);
  auto& entity = continues ? *piece_.mutable_entity()->rbegin() : begin_part(address, position);
  set_written(entity, written);
  entity.add_record(record);
  entity.set_last(position);
  entity.set_last_sum(record_sum(record));
  piece_bytes_ += record.size();
  return write_piece(backup_piece_bytes);
}

tl::expected<void, std::string> backup_file::add_tombstone(
  const storage::tombstone& x, const std::optional<BackupPeriod>& written) {
  auto& part = begin_part(x.address, x.position);
  part.set_last(x.position);
  part.set_last_sum(record_sum(x.bytes));
  part.set_deleted_ms(storage::facts_of(x.bytes).handled_ms);
  part.set_tombstone(x.bytes);
  set_written(part, written);
  piece_bytes_ += x.bytes.size();
  return write_piece(backup_piece_bytes);
}

tl::expected<void, std::string> backup_file::add_letter(BackupLetter letter) {
  // Letters have pieces of their own.
  if (!piece_.entity().empty())
    if (auto done = write_piece(0); !done)
      return done;
  piece_bytes_ += letter.letter().size();
  *piece_.add_letter() = std::move(letter);
  return write_piece(backup_piece_bytes);
}

tl::expected<void, std::string> backup_file::write_piece(std::size_t at_least) {
  if (piece_bytes_ < at_least)
    return {};
  auto bytes = piece_.SerializeAsString();
  // Clear() would keep the memory of every record.
  piece_ = BackupPiece{};
  piece_bytes_ = 0;
  return out_->add(std::move(bytes), false);
}

/// Reads the records from the disk, and writes the index of what is there.
tl::expected<void, std::string> backup_file::write_index() {
  auto path = file_->written_so_far();
  if (!path)
    return tl::unexpected{path.error()};
  auto written = piece_reader::open(*path, path->string(), backup_section::records, key_);
  if (!written)
    return tl::unexpected{written.error()};
  BackupPiece index;
  *index.mutable_head() = head_;
  std::size_t index_bytes = 0;
  std::uint64_t records = 0;
  for (;;) {
    auto bytes = written->next();
    if (!bytes)
      return tl::unexpected{bytes.error()};
    if (!*bytes)
      break;
    BackupPiece piece;
    auto is_sound = piece.ParseFromString(**bytes);
    for (auto& x : *piece.mutable_entity()) {
      is_sound = is_sound && is_whole_part(x);
      records += static_cast<std::uint64_t>(x.record_size());
      x.clear_record();
      x.clear_tombstone();
      // A copy, because `x` still owns the memory of its records.
      *index.add_entity() = x;
      index_bytes += x.ByteSizeLong();
    }
    if (!is_sound)
      return tl::unexpected{std::string{"The backup read back differently from how it was written. "
                                        "The backup disk may be faulty."}};
    if (index_bytes < index_piece_bytes)
      continue;
    if (auto done = out_->add(index.SerializeAsString(), false); !done)
      return done;
    index.Clear();
    index_bytes = 0;
  }
  if (records != head_.records())
    return tl::unexpected{
      std::string{"Some of the records written to the backup could not be read back."}};
  return out_->add(index.SerializeAsString(), true);
}

backup_result<stored_backup> backup_file::finish() {
  auto done = write_piece(0)
                .and_then([this] { return out_->add({}, true); })
                .and_then([this] { return out_->begin_section(backup_section::index); })
                .and_then([this] { return write_index(); })
                .and_then([this] { return out_->end(); })
                .and_then([this] { return file_->finish(); });
  if (!done)
    return backup_failure(done.error());
  std::error_code ignored;
  stored_backup out{path_, place_.name_of(path_.filename().string()),
                    std::filesystem::file_size(path_, ignored), head_};
  if (auto published = place_.publish(out); !published)
    return tl::unexpected{published.error()};
  return out;
}

} // namespace touchline::nodes
