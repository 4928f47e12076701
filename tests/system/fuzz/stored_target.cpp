// League files, backups, journals, archive blocks and the records in them. Most inputs are a file's
// content, to which the target adds the compression and checksums.
#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/backup_check.hpp"
#include "nodes/backup/backup_dates.hpp"
#include "nodes/backup/restore/entity_rebuild.hpp"
#include "nodes/tenants/record_renumbering.hpp"
#include "nodes/tenants/tenant_check.hpp"
#include "storage/archive/archive_layout.hpp"
#include "storage/archive/compression.hpp"
#include "storage/journal/redo_journal.hpp"
#include "storage/layout.hpp"
#include "storage/little_endian.hpp"
#include "storage/streams/record_facts.hpp"
#include "storage/streams/stored_time.hpp"
#include "tests/system/fuzz/fuzz_target.hpp"
#include "tests/system/fuzz/small_league.hpp"

#include <algorithm>
#include <span>

#include <xxhash.h>

namespace touchline::fuzz {

namespace {

enum choice : uint8_t {
  of_league,
  of_league_frames,
  of_events,
  of_backup,
  of_backup_file,
  of_record,
  of_journal,
  of_journal_blocks,
  of_archive
};

using part_list = std::span<const std::string>;

constexpr int64_t backup_ms = 1'660'000'100'000;

std::string big_endian(uint64_t number) {
  const auto bytes = storage::to_big_endian(number);
  return {bytes.data(), bytes.size()};
}

std::string with_length(std::string_view bytes) {
  std::string out;
  storage::add_number(out, static_cast<uint32_t>(bytes.size()));
  return out.append(bytes);
}

bool refused(const std::string& reason) {
  must(!reason.empty(), "a refusal gives a reason");
  return false;
}

// -- league files ---------------------------------------------------------------------------------

std::string league_frames(part_list parts) {
  std::string out;
  for (const auto& x : parts)
    out += with_length(storage::compress(x));
  return out;
}

std::vector<std::string> league_parts(const record_streams& streams) {
  nodes::TenantFileHead head;
  head.set_application(nodes::installed_application().name);
  head.add_tenant("en");
  head.add_deleted("team/en/old");
  std::vector<std::string> parts(1);
  for (const auto& [address, records] : streams) {
    auto& entity = *head.add_entity();
    entity.set_address(address);
    entity.set_first(1);
    entity.set_last(records.size());
    entity.set_blocks(1);
    nodes::TenantFileBlock block;
    for (const auto& x : records)
      block.add_record(x.SerializeAsString());
    parts.push_back(block.SerializeAsString());
  }
  parts.front() = head.SerializeAsString();
  return parts;
}

bool take_league(std::string_view frames) {
  auto bytes = "Touchline data\n\1" + std::string{frames};
  storage::add_number<uint64_t>(bytes, XXH3_64bits(bytes.data(), bytes.size()));
  const auto file = nodes::tenant_file::open(bytes);
  if (!file)
    return refused(file.error().text.text());
  const auto checked = nodes::check_tenant_file(*file, nodes::file_source::anybody);
  if (!checked)
    return refused(checked.error().text.text());
  const std::map<std::string, uint64_t> tombstones{{file->entities().begin()->first, 7}};
  const nodes::record_renumbering numbers{*file, *checked, tombstones};
  uint64_t count = 0;
  for (const auto& x : file->entities()) {
    auto next = numbers.position(x.first, x.second.head->first());
    const auto read = nodes::tenant_file::read(x.second, [&](Record& record) {
      numbers.renumber(x.first, record);
      must(record.position() == next++, "loaded records have no gaps");
      ++count;
      return nodes::tenant_outcome{};
    });
    must(read.has_value(), "a checked file can be read to its end");
  }
  must(count == file->records(), "a file has as many records as it lists");
  return true;
}

/// An address and its events, which a file may have in an order that no handler would record.
bool take_events(part_list parts) {
  if (!count_code_points(parts.front()))
    return false;
  Record record;
  record.set_position(1);
  for (const auto& x : parts.subspan(1))
    record.add_event(x);
  return take_league(league_frames(league_parts({{parts.front(), {record}}})));
}

// -- backups --------------------------------------------------------------------------------------

void add_backup_section(std::string& file, part_list pieces) {
  for (size_t i = 0; i < pieces.size(); ++i) {
    const uint64_t last = i + 1 == pieces.size() ? 1 : 0;
    const auto frame = storage::compress(pieces[i]);
    file.append(big_endian(frame.size() << 32U | last)).append(frame);
    file += big_endian(XXH3_64bits_withSeed(frame.data(), frame.size(), i << 1U | last));
  }
}

/// The first part is the index. `piece_writer` would sync a file on disk for every input.
std::string backup_of(part_list parts) {
  std::string file{"TLBACKUP\2\0", 10};
  add_backup_section(file, parts.subspan(1));
  const auto index_at = file.size();
  add_backup_section(file, parts.first(1));
  return file + big_endian(index_at) + "TLINDEX.";
}

bool take_backup(std::string_view bytes) {
  const auto index = nodes::index_alone(bytes.size(), [bytes](uint64_t begin, uint64_t end) {
    must(begin <= end && end <= bytes.size(), "only ranges within a backup are downloaded");
    return std::string{bytes.substr(begin, end - begin)};
  });
  nodes::stored_backup remote{memory_file(index.value()), "index"};
  const auto has_index = nodes::read_backup_head(remote, {}).has_value();
  nodes::stored_backup backup{memory_file(bytes), "backup"};
  if (const auto read = nodes::read_backup_head(backup, {}); !read)
    return refused(read.error());
  must(has_index && remote.head.SerializeAsString() == backup.head.SerializeAsString(),
       "a downloaded index has the backup's head");
  // A second, full backup makes the reader merge.
  std::vector series{backup, backup};
  series.back().head.set_is_full_again(true);
  nodes::judge_dates(series, backup_ms);
  const auto checked = nodes::check_backups(series, {}, [] { return false; });
  return checked || refused(checked.error());
}

// -- records --------------------------------------------------------------------------------------

void compare_facts(const storage::record_facts& x, const Record& record) {
  const auto& cause = record.cause();
  must(x.flow == cause.correlation() && x.command == cause.id() && x.message == cause.message()
         && x.is_from_entity != cause.from().empty()
         && x.begins_flow == (record.has_cause() && cause.causation().empty()),
       "storage and Protobuf read the same cause");
  must(x.is_deferred == record.deferred() && x.ends_entity == record.ends_entity()
         && x.is_set_aside != record.dead_letter().empty(),
       "storage and Protobuf read the same flags");
  must(x.handled_ms == storage::bounded_time(record.handled_ms())
         && x.ahead_ms == storage::bounded_time(record.ahead_ms())
         && x.behind_ms == storage::bounded_time(record.behind_ms())
         && x.began_ms == std::max<int64_t>(storage::bounded_time(cause.time_ms()), 0),
       "storage and Protobuf read the same times");
  must(std::ranges::equal(x.late_commands, record.late_answer(), {}, {}, &LateAnswer::id),
       "storage and Protobuf read the same late answers");
}

bool take_record(std::string_view input) {
  storage::facts_of(input);
  storage::only_events(input);
  must(storage::without_content(input).size() <= input.size(), "a tombstone adds nothing");
  Record record;
  if (!record.ParseFromString(std::string{input}))
    return false;
  // Protobuf writes every record that is stored, with any unknown fields that a file had.
  const auto bytes = record.SerializeAsString();
  compare_facts(storage::facts_of(bytes), record);
  Record part;
  if (const auto events = storage::only_events(bytes))
    must(part.ParseFromString(*events) && std::ranges::equal(part.event(), record.event()),
         "storage and Protobuf read the same events");
  const auto tombstone = storage::without_content(bytes);
  must(part.ParseFromString(tombstone) && part.event().empty() && part.outgoing().empty()
         && part.timer().empty(),
       "a tombstone has no content");
  compare_facts(storage::facts_of(tombstone), record);
  return true;
}

/// The input is a block's last position, then its uncompressed records.
bool take_archive(std::string_view input) {
  storage::record_block::decode(1, input);
  storage::indexed_records::decode(input);
  storage::read_id_row(input);
  storage::owner_of_index_row(input);
  const auto last = take_choice(input);
  const auto block = storage::record_block::decode(1, big_endian(last) + storage::compress(input));
  if (!block)
    return false;
  storage::record_block copy{1};
  block->visit(1, [&copy](uint64_t position, std::string_view record) {
    must(position == copy.next(), "archived records have no gaps");
    copy.add(record);
    return true;
  });
  const auto again = storage::record_block::decode(1, copy.encode());
  must(again && again->next() == block->next(), "a block can be read back");
  return true;
}

// -- journals -------------------------------------------------------------------------------------

constexpr uint64_t store_id = 7;
constexpr auto block_bytes = storage::redo_journal::block_bytes;

std::string journal_part(std::string_view magic, uint64_t number, std::string_view payload) {
  std::string out{magic};
  storage::add_number<uint32_t>(out, 1);
  storage::add_number(out, number);
  storage::add_number<uint64_t>(out, payload.size());
  const auto seed = XXH3_64bits_withSeed(payload.data(), payload.size(), store_id);
  storage::add_number<uint64_t>(out, XXH3_64bits_withSeed(out.data(), out.size(), seed));
  return out.append(payload);
}

std::string in_journal_blocks(std::string bytes) {
  bytes.resize((bytes.size() + block_bytes - 1) / block_bytes * block_bytes, 'Z');
  return bytes;
}

/// Unless it is sealed already, a part is a record's number in one byte, then its batches.
bool take_journal(part_list parts, bool is_sealed) {
  std::string blocks;
  for (std::string_view x : parts) {
    const uint64_t number = is_sealed ? 0 : take_choice(x);
    blocks += in_journal_blocks(is_sealed ? std::string{x} : journal_part("RTLJ", number, x));
  }
  std::string length;
  storage::add_number<uint64_t>(length, block_bytes + blocks.size());
  const auto file = memory_file(in_journal_blocks(journal_part("FTLJ", store_id, length)) + blocks);
  const storage::journal_mark mark{.first = 1, .last = 1};
  const auto records = storage::redo_journal::read(file, store_id, 0, &mark);
  if (!records)
    return refused(records.error().text);
  for (uint64_t next = 1; const auto& x : *records) {
    must(x.extent.number == next++, "a journal has no gaps");
    must(x.extent.offset + x.extent.bytes <= block_bytes + blocks.size(),
         "a record is in the file");
    for (const auto& batch : x.batches) {
      storage::write_batch again;
      must(again.append_own(batch.encode()) && again.encode() == batch.encode(),
           "a batch can be read back");
    }
  }
  return true;
}

/// Whether the input is accepted.
bool take_stored(std::string_view input) {
  const auto how = take_choice(input);
  switch (how) {
    case of_league:
      return take_league(league_frames(split_parts(input)));
    case of_league_frames:
      return take_league(input);
    case of_events:
      return take_events(split_parts(input));
    case of_backup:
      return take_backup(backup_of(split_parts(input)));
    case of_backup_file:
      return take_backup(input);
    case of_record:
      return take_record(input);
    case of_journal:
    case of_journal_blocks:
      return take_journal(split_parts(input), how == of_journal_blocks);
    case of_archive:
      return take_archive(input);
    default:
      return false;
  }
}

// -- seeds ----------------------------------------------------------------------------------------

std::vector<std::string> backup_parts(const std::string& address,
                                      const std::vector<Record>& records) {
  nodes::BackupPiece index;
  auto& head = *index.mutable_head();
  head.set_format(nodes::backup_layout);
  head.set_number(1);
  head.set_partitions(1);
  head.set_moment_ms(backup_ms);
  nodes::BackupPiece piece;
  auto& entity = *piece.add_entity();
  entity.set_address(address);
  entity.set_first(1);
  entity.set_last(records.size());
  for (const auto& x : records)
    entity.add_record(x.SerializeAsString());
  piece.add_letter()->set_id(address + "@1");
  return {index.SerializeAsString(), piece.SerializeAsString()};
}

/// Every event of an entity type on its own, and all of them in a row.
void add_event_seeds(const actors::entity_kind& kind, std::vector<std::string>& out) {
  std::vector<std::string> all{kind.name + "/en/ash"};
  const auto event = kind.create()->event_message({});
  const auto* type = event->GetDescriptor();
  for (int i = 0; i < type->field_count(); ++i) {
    const auto* field = type->field(i);
    if (!field->message_type() || field->is_repeated())
      continue;
    event->Clear();
    fill_fields(*event->GetReflection()->MutableMessage(event.get(), field));
    all.push_back(event->SerializeAsString());
    out.push_back(chosen(of_events, join_parts({all.front(), all.back()})));
  }
  out.push_back(chosen(of_events, join_parts(all)));
}

} // namespace

void take(std::string_view input) {
  take_stored(input);
}

std::vector<std::string> seeds() {
  Record filled;
  fill_fields(filled);
  filled.set_position(1);
  filled.set_deferred(true);
  storage::write_batch batch;
  batch.put_log("p0", 1, "entry");
  batch.put_replica("p0", "vote", "2");
  batch.erase_log("p0", 2, 3);
  const auto batches = with_length(batch.encode());
  std::vector out{
    chosen(of_record, filled.SerializeAsString()), chosen(of_archive, "\2\3one\3two"),
    chosen(of_journal, join_parts({chosen(1, batches), chosen(2, batches + batches)})),
    chosen(of_journal_blocks, journal_part("RTLJ", 1, batches))};
  const small_league league;
  const auto& first = *league.records().begin();
  out.push_back(chosen(of_league_frames, league_frames(league_parts({first}))));
  out.push_back(chosen(of_backup_file, backup_of(backup_parts(first.first, first.second))));
  out.push_back(chosen(of_league, join_parts(league_parts(league.records()))));
  for (const auto& [address, records] : league.records()) {
    out.push_back(chosen(of_league, join_parts(league_parts({{address, records}}))));
    out.push_back(chosen(of_backup, join_parts(backup_parts(address, records))));
  }
  // Otherwise a new file layout would silently stop the fuzzer at the first checksum.
  for (const auto& x : out)
    must(take_stored(x), "a seed is accepted");
  filled.clear_event();
  filled.clear_outgoing();
  filled.set_dead_letter("team/en/ash@1");
  filled.mutable_cause()->set_from("team/en/ash");
  filled.mutable_cause()->set_sequence(nodes::sequence_of(1, 0));
  out.push_back(chosen(of_league, join_parts(league_parts({{"team/en/ash", {filled}}}))));
  for (const auto& kind : actors::installed_kinds().all())
    add_event_seeds(kind, out);
  return out;
}

} // namespace touchline::fuzz
