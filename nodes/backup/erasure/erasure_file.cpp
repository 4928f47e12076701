#include "nodes/backup/erasure/erasure_file.hpp"

#include "actors/runtime/entities/erasure_ledger.hpp"
#include "nodes/backup/merged_backups.hpp"
#include "storage/private_files.hpp"
#include "touchline/signing.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace touchline::nodes {

namespace {

/// Another process may replace the list while it is read.
constexpr int max_list_readings = 3;

constexpr std::size_t list_name_bytes = 8;

/// A file is never overwritten, so that writers can share a bucket. The list is the union of all.
struct erasure_files {
  std::vector<std::string> names;
  erasure_list erasures;
};

/// A list that another cluster left in the folder must not be applied.
std::string list_prefix(std::uint64_t birth) {
  return "cluster-" + std::to_string(birth) + '-';
}

bool parse_erasure_file(const std::filesystem::path& file, const optional_key& key,
                        erasure_list& out) {
  auto reader = piece_reader::open(file, file.string(), backup_section::records, key);
  while (reader) {
    const auto next = reader->next();
    if (!next)
      return false;
    const auto& bytes = *next;
    if (!bytes)
      return true;
    BackupErasures piece;
    if (!piece.ParseFromString(*bytes))
      return false;
    for (const auto& entry : piece.entry()) {
      dated_erasure x{{}, entry.rewritten_ms()};
      if (!x.erasure.ParseFromString(entry.erasure()))
        return false;
      add_erasures(out, {{x.erasure.subject().id(), x}});
    }
  }
  return false;
}

backup_result<erasure_files> try_erasure_files(backup_place& place, std::uint64_t birth,
                                               const optional_key& key) {
  const auto files = place.list(erasure_list_extension);
  if (!files)
    return tl::unexpected{files.error()};
  erasure_files out;
  for (const auto& file : *files) {
    if (!file.name.starts_with(list_prefix(birth)))
      continue;
    if (auto there = place.fetch(file.name); !there)
      return tl::unexpected{there.error()};
    if (!parse_erasure_file(place.local_file(file.name), key, out.erasures))
      return backup_failure("The list of erasures " + place.name_of(file.name)
                              + " is damaged, unreadable or has another key. Replace it with a "
                                "good copy, or move it elsewhere. Without it, a restore applies "
                                "only the erasures that are in the backups themselves.",
                            backup_error::kind::unreadable_file);
    out.names.push_back(file.name);
  }
  return out;
}

backup_result<erasure_files> read_erasure_files(backup_place& place, std::uint64_t birth,
                                                const optional_key& key) {
  for (int readings = 1;; ++readings)
    if (auto out = try_erasure_files(place, birth, key);
        out || out.error().cause != backup_error::kind::unreadable_file
        || readings == max_list_readings)
      return out;
}

tl::expected<void, std::string> add_erasure_pieces(piece_writer& out,
                                                   const erasure_list& erasures) {
  BackupErasures piece;
  std::size_t bytes = 0;
  for (const auto& [id, x] : erasures) {
    auto& entry = *piece.add_entry();
    entry.set_erasure(x.erasure.SerializeAsString());
    entry.set_rewritten_ms(x.rewritten_ms);
    bytes += entry.erasure().size();
    if (bytes < backup_piece_bytes)
      continue;
    bytes = 0;
    if (auto done = out.add(std::exchange(piece, {}).SerializeAsString(), false); !done)
      return done;
  }
  return out.add(piece.SerializeAsString(), true);
}

tl::expected<void, std::string> write_erasure_file(const std::filesystem::path& path,
                                                   const erasure_list& erasures,
                                                   const optional_key& key) {
  auto file = whole_file::create(path, false, storage::private_file_mode);
  if (!file)
    return tl::unexpected{file.error()};
  if (const auto empty = file->written_so_far())
    std::ignore = storage::give_to_owner_of_parent(*empty);
  auto out = piece_writer::begin(*file, backup_layout, key);
  if (!out)
    return tl::unexpected{out.error()};
  return out->begin_section(backup_section::records)
    .and_then([&] { return add_erasure_pieces(*out, erasures); })
    .and_then([&] { return file->finish(); });
}

tl::expected<void, std::string> add_backed_up_erasures(league_records& from, erasure_list& to) {
  tl::expected<bool, std::string> more = true;
  for (std::string address; more && *more && address != actors::erasure_ledger_address;)
    more = from.next_entity(address);
  erasure_list found;
  for (BackupEntity part; more && *more;) {
    part.Clear();
    more = from.next_records(part);
    for (const auto& bytes : part.record())
      add_ledger_record(found, bytes);
  }
  return more.map([&](bool) { add_erasures(to, found); });
}

} // namespace

backup_result<void> keep_erasures(backup_place& place, std::uint64_t birth,
                                  const erasure_list& erasures, const optional_key& key) {
  if (erasures.empty())
    return {};
  auto kept = read_erasure_files(place, birth, key);
  if (!kept || !add_erasures(kept->erasures, erasures))
    return kept.map([](const erasure_files&) {});
  const auto name = list_prefix(birth) + random_hex(list_name_bytes) + erasure_list_extension;
  if (auto written = write_erasure_file(place.local_file(name), kept->erasures, key); !written)
    return backup_failure(written.error());
  if (erasure_list check; !parse_erasure_file(place.local_file(name), key, check))
    return backup_failure("The list of erasures " + place.name_of(name)
                          + " cannot be read back. Delete it; the disk may be faulty.");
  if (auto stored = place.store(name); !stored)
    return stored;
  // A list that cannot be deleted does no harm.
  for (const auto& old : kept->names)
    if (!place.remove(old))
      break;
  return {};
}

backup_result<erasure_list> erasures_of_folder(backup_place& place,
                                               const std::vector<stored_backup>& series,
                                               const optional_key& key) {
  const auto& newest = series.back().head;
  auto kept = read_erasure_files(place, newest.birth(), key);
  if (!kept)
    return tl::unexpected{kept.error()};
  if (std::ranges::includes(rewritten_hashes(kept->erasures), newest.erased()))
    return std::move(kept->erasures);
  if (auto there = place.download(series); !there)
    return tl::unexpected{there.error()};
  const auto read
    = merged_backups::open(series, backup_section::records, key).and_then([&](const auto& from) {
        return add_backed_up_erasures(*from, kept->erasures);
      });
  if (!read)
    return backup_failure(read.error());
  return std::move(kept->erasures);
}

} // namespace touchline::nodes
