#include "storage/journal/redo_journal.hpp"

#include "storage/data_directory.hpp"
#include "storage/little_endian.hpp"
#include "storage/private_files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#include <xxhash.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <limits>
#include <map>
#include <optional>
#include <utility>

namespace touchline::storage {

namespace {

namespace fs = std::filesystem;

// The first block is sealed as records are, with the store's id for a number, and holds the length
// of the file (8 bytes). A record: magic, format, its number (8), bytes behind the head (8),
// checksum of the rest; then for each batch its length (4) and its bytes. Numbers have the least
// significant byte first.
constexpr std::uint32_t file_magic = 0x4a'4c'54'46;
constexpr std::uint32_t record_magic = 0x4a'4c'54'52;
constexpr std::uint32_t journal_format = 1;
constexpr std::size_t head_bytes = 4 + 4 + 8 + 8 + 8;
constexpr std::size_t checksum_offset = head_bytes - 8;
constexpr std::size_t length_bytes = 4;

// Where no record is. Not zero: a file system that loses what was written leaves zeros.
constexpr char unused = '\x5a';

std::uint64_t checksum(std::string_view head, std::string_view payload, std::uint64_t id) noexcept {
  const auto seed = XXH3_64bits_withSeed(payload.data(), payload.size(), id);
  return XXH3_64bits_withSeed(head.data(), checksum_offset, seed);
}

/// `out` begins with room for the head; what is behind it is the payload.
void seal_part(std::string& out, std::uint32_t magic, std::uint64_t number,
               std::uint64_t id) noexcept {
  const auto payload = std::string_view{out}.substr(head_bytes);
  write_number(out.data(), magic);
  write_number(out.data() + 4, journal_format);
  write_number(out.data() + 8, number);
  write_number(out.data() + 16, std::uint64_t{payload.size()});
  write_number(out.data() + checksum_offset, checksum(out, payload, id));
}

struct sealed_part {
  std::uint64_t number = 0;
  std::string_view payload;
};

/// What was sealed at the beginning of `bytes`; nothing if it is not what was written.
std::optional<sealed_part> open_part(std::string_view bytes, std::uint32_t magic,
                                     std::uint64_t id) noexcept {
  if (bytes.size() < head_bytes || number_at<std::uint32_t>(bytes) != magic
      || number_at<std::uint32_t>(bytes.substr(4)) != journal_format)
    return std::nullopt;
  const auto size = number_at<std::uint64_t>(bytes.substr(16));
  if (size > bytes.size() - head_bytes)
    return std::nullopt;
  const auto payload = bytes.substr(head_bytes, size);
  if (number_at<std::uint64_t>(bytes.substr(checksum_offset)) != checksum(bytes, payload, id))
    return std::nullopt;
  return sealed_part{number_at<std::uint64_t>(bytes.substr(8)), payload};
}

constexpr std::size_t in_blocks(std::size_t bytes) noexcept {
  return (bytes + redo_journal::block_bytes - 1) / redo_journal::block_bytes
         * redo_journal::block_bytes;
}

/// Writes all of `bytes`; errno, or 0.
int write_all(int fd, std::string_view bytes, std::uint64_t offset) noexcept {
  while (!bytes.empty()) {
    const auto count = ::pwrite(fd, bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (count < 0 && errno == EINTR)
      continue;
    if (count <= 0)
      return count < 0 ? errno : ENOSPC;
    bytes.remove_prefix(static_cast<std::size_t>(count));
    offset += static_cast<std::uint64_t>(count);
  }
  return 0;
}

tl::unexpected<storage_error> failed(int error_number, std::string_view action,
                                     const fs::path& file) {
  return tl::make_unexpected(system_error(error_number, action, file));
}

std::string in_words(std::int64_t time_ms) {
  const auto seconds = static_cast<std::time_t>(time_ms / 1'000);
  std::tm utc{};
  ::gmtime_r(&seconds, &utc);
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M:%S UTC", &utc)};
}

tl::unexpected<storage_error> damaged(const fs::path& file, const std::string& what,
                                      const journal_mark* mark = nullptr) {
  return tl::make_unexpected(
    storage_error{error_code::damaged,
                  "the journal " + file.string() + ' ' + what + ", so "
                    + (mark ? "writes acknowledged since shortly before " + in_words(mark->time_ms)
                            : "the last acknowledged writes")
                    + " may be lost; restore it and data.mdb from the same point in time, "
                      "or empty the data directory"});
}

/// Writes blocks in which no record is over all but the first.
int fill(int fd, std::uint64_t blocks) noexcept {
  std::array<char, redo_journal::block_bytes> block{};
  block.fill(unused);
  auto error = 0;
  for (std::uint64_t i = 1; i < blocks && error == 0; ++i)
    error = write_all(fd, {block.data(), block.size()}, i * redo_journal::block_bytes);
  return error;
}

bool holds_only(std::string_view bytes, char what) noexcept {
  return bytes.find_first_not_of(what) == std::string_view::npos;
}

/// What is wrong with a journal that is whole in itself, beside a store that remembers `mark`;
/// `behind` is what follows the last record, and `head` the first block for records.
std::string missing_by(const journal_mark& mark, std::uint64_t first, std::uint64_t last,
                       std::string_view head, std::string_view behind) {
  for (const auto block : {head, behind.substr(0, redo_journal::block_bytes)})
    if (!block.empty() && holds_only(block, '\0'))
      return "contains zeros in place of records";
  // One that was cut off is neither: part of it is there.
  const auto is_older
    = first != 0 ? first < mark.first : mark.first != 0 && holds_only(head, unused);
  return is_older || last < mark.last ? "is older than its data.mdb" : "";
}

/// Every whole record in a journal, by number, with its payload.
std::map<std::uint64_t, std::pair<journal_extent, std::string_view>> records_in(
  std::string_view all, std::uint64_t id) {
  std::map<std::uint64_t, std::pair<journal_extent, std::string_view>> out;
  for (auto offset = redo_journal::block_bytes; offset < all.size();) {
    const auto part = open_part(all.substr(offset), record_magic, id);
    const auto bytes = in_blocks(head_bytes + (part ? part->payload.size() : 0));
    if (part)
      out.emplace(part->number,
                  std::pair{journal_extent{part->number, offset, bytes}, part->payload});
    offset += bytes;
  }
  return out;
}

/// Fewer bytes where the file ends before them.
result<std::string> read_range(int descriptor, const fs::path& file, std::uint64_t offset,
                               std::size_t size) {
  std::string bytes(size, '\0');
  for (std::size_t done = 0; done < bytes.size();) {
    const auto count = ::pread(descriptor, bytes.data() + done, bytes.size() - done,
                               static_cast<off_t>(offset + done));
    if (count < 0 && errno == EINTR)
      continue;
    if (count < 0)
      return failed(errno, "read", file);
    if (count == 0)
      bytes.resize(done);
    done += static_cast<std::size_t>(count);
  }
  return bytes;
}

result<std::string> read_file(const fs::path& file) {
  file_descriptor in{::open(file.c_str(), O_RDONLY | O_CLOEXEC)};
  if (!in)
    return errno == ENOENT ? damaged(file, "is missing") : failed(errno, "open", file);
  struct stat facts {};
  if (::fstat(in.get(), &facts) != 0)
    return failed(errno, "read", file);
  return read_range(in.get(), file, 0, static_cast<std::size_t>(facts.st_size));
}

result<std::vector<write_batch>> batches_of(std::string_view payload) {
  std::vector<write_batch> out;
  while (!payload.empty()) {
    const auto size
      = payload.size() < length_bytes ? payload.size() : number_at<std::uint32_t>(payload);
    if (payload.size() < length_bytes || size > payload.size() - length_bytes)
      return tl::make_unexpected(storage_error{error_code::damaged, "a batch is truncated"});
    if (auto added = out.emplace_back().append_own(payload.substr(length_bytes, size)); !added)
      return tl::make_unexpected(std::move(added.error()));
    payload.remove_prefix(length_bytes + size);
  }
  return out;
}

} // namespace

result<void> redo_journal::create(const fs::path& file, std::uint64_t id, std::uint64_t bytes) {
  const auto blocks = blocks_for(bytes);
  file_descriptor out{
    ::open(file.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, private_file_mode)};
  if (!out)
    return failed(errno, "create", file);
  // Written, because a file system has to note it when reserved blocks are first written.
  auto error = fill(out.get(), blocks);
  std::string head(head_bytes + sizeof(std::uint64_t), '\0');
  write_number(head.data() + head_bytes, blocks * block_bytes);
  seal_part(head, file_magic, id, id);
  head.resize(block_bytes);
  if (error == 0)
    error = write_all(out.get(), head, 0);
  if (error == 0 && ::fsync(out.get()) != 0)
    error = errno;
  if (error == 0)
    return {};
  ::unlink(file.c_str());
  return failed(error, "reserve space for", file);
}

result<void> redo_journal::clean(const fs::path& file) {
  const file_descriptor out{::open(file.c_str(), O_WRONLY | O_CLOEXEC)};
  struct stat facts {};
  if (!out || ::fstat(out.get(), &facts) != 0)
    return failed(errno, "open", file);
  auto error = fill(out.get(), static_cast<std::uint64_t>(facts.st_size) / block_bytes);
  if (error == 0 && ::fsync(out.get()) != 0)
    error = errno;
  return error == 0 ? result<void>{} : failed(error, "write to", file);
}

bool redo_journal::holds_records(const fs::path& file) {
  const auto bytes = read_file(file);
  if (!bytes || bytes->size() < head_bytes)
    return false;
  const auto all = std::string_view{*bytes};
  const auto id = number_at<std::uint64_t>(all.substr(8));
  return open_part(all, file_magic, id) && !records_in(all, id).empty();
}

result<std::vector<journal_record>> redo_journal::read(const fs::path& file, std::uint64_t id,
                                                       std::uint64_t written,
                                                       const journal_mark* mark,
                                                       std::vector<journal_record>* saved) {
  const auto bytes = read_file(file);
  if (!bytes)
    return tl::make_unexpected(bytes.error());
  const auto all = std::string_view{*bytes};
  const auto head = open_part(all, file_magic, id);
  if (!head || head->payload.size() != sizeof(std::uint64_t))
    return damaged(file, "does not belong to this store");
  if (const auto wanted = number_at<std::uint64_t>(head->payload); all.size() != wanted)
    return damaged(file, "has " + std::to_string(all.size()) + " bytes instead of "
                           + std::to_string(wanted));
  std::vector<journal_record> out;
  auto broken = [&](const std::string& what) {
    if (saved)
      *saved = std::move(out);
    return damaged(file, what, mark);
  };
  const auto found = records_in(all, id);
  std::uint64_t first = 0;
  auto end = std::uint64_t{block_bytes};
  for (const auto& [number, record] : found) {
    const auto& [extent, payload] = record;
    first = extent.offset == block_bytes ? number : first;
    end = extent.offset + extent.bytes;
    if (number <= written)
      continue;
    // A record that was cut off is the last one.
    if (number != written + out.size() + 1)
      return broken(out.empty() && number == first
                      ? "begins with record " + std::to_string(number)
                          + " but data.mdb ends with record " + std::to_string(written)
                      : "is missing a record before record " + std::to_string(number));
    auto batches = batches_of(payload);
    if (!batches)
      return broken("has an unreadable record " + std::to_string(number) + " ("
                    + batches.error().text + ')');
    out.push_back({extent, std::move(*batches)});
  }
  if (mark)
    if (const auto wrong = missing_by(*mark, first, written + out.size(),
                                      all.substr(block_bytes, block_bytes), all.substr(end));
        !wrong.empty())
      return broken(wrong);
  return out;
}

result<redo_journal> redo_journal::open(fs::path file, std::uint64_t id, std::uint64_t written,
                                        std::span<const journal_record> records) {
  file_descriptor descriptor{::open(file.c_str(), O_RDWR | O_CLOEXEC)};
  struct stat facts {};
  if (!descriptor || ::fstat(descriptor.get(), &facts) != 0
      || (!records.empty() && ::fdatasync(descriptor.get()) != 0))
    return failed(errno, "open", file);
  // Pages that were read ahead are large, and a small write would dirty all of one.
  ::posix_fadvise(descriptor.get(), 0, 0, POSIX_FADV_RANDOM);
  redo_journal out{std::move(file), std::move(descriptor), id, written,
                   static_cast<std::uint64_t>(facts.st_size)};
  for (const auto& record : records)
    out.keep(record.extent);
  return out;
}

redo_journal::redo_journal(fs::path file, file_descriptor descriptor, std::uint64_t id,
                           std::uint64_t last, std::uint64_t bytes)
  : file_(std::move(file)),
    descriptor_(std::move(descriptor)),
    id_(id),
    last_(last),
    bytes_(bytes) {}

result<journal_extent> redo_journal::append(std::span<const write_batch* const> batches) {
  record_.assign(head_bytes, '\0');
  for (const auto* batch : batches) {
    const auto at = record_.size();
    record_.append(length_bytes, '\0');
    batch->encode_to(record_);
    const auto size = record_.size() - at - length_bytes;
    if (size > std::numeric_limits<std::uint32_t>::max())
      return journal_extent{};
    write_number(record_.data() + at, static_cast<std::uint32_t>(size));
  }
  const auto taken = in_blocks(record_.size());
  const journal_extent extent{last_ + 1, is_full_ ? 0 : place_for(taken), taken};
  refused_bytes_ = extent.offset == 0 ? taken : 0;
  if (extent.offset == 0)
    return journal_extent{};
  seal_part(record_, record_magic, extent.number, id_);
  record_.resize(taken, unused);
  auto error = write_all(descriptor_.get(), record_, extent.offset);
  if (error == 0 && ::fdatasync(descriptor_.get()) != 0)
    error = errno;
  if (error == 0) {
    keep(extent);
    return extent;
  }
  // What is there of it bears a number that LMDB will have passed before the next record.
  ++last_;
  auto why = system_error(error, "write to", file_);
  is_full_ = why.code == error_code::disk_full;
  if (is_full_)
    return journal_extent{};
  why.code = error_code::io_error;
  return tl::make_unexpected(std::move(why));
}

std::uint64_t redo_journal::place_for(std::uint64_t bytes) const noexcept {
  if (kept_.empty())
    return bytes <= room_bytes() ? block_bytes : 0;
  const auto oldest = kept_.front().offset;
  const auto end = kept_.back().offset + kept_.back().bytes;
  if (end <= oldest)
    return end + bytes <= oldest ? end : 0;
  if (end + bytes <= bytes_)
    return end;
  return may_wrap_ && block_bytes + bytes <= oldest ? block_bytes : 0;
}

void redo_journal::keep(const journal_extent& record) {
  kept_.push_back(record);
  used_ += record.bytes;
  last_ = record.number;
  first_ = record.offset == block_bytes ? last_ : first_;
}

std::vector<std::uint64_t> redo_journal::offsets_of(const journal_extent& record,
                                                    std::span<const write_batch* const> batches) {
  std::vector<std::uint64_t> out;
  auto end = record.offset + head_bytes;
  for (const auto* batch : batches) {
    end += length_bytes + batch->encoded_bytes();
    out.push_back(end - batch->size_bytes());
  }
  return out;
}

result<std::string> redo_journal::read_at(std::uint64_t offset, std::size_t bytes) const {
  auto out = read_range(descriptor_.get(), file_, offset, bytes);
  if (out && out->size() < bytes)
    return failed(EIO, "read", file_);
  return out;
}

result<void> redo_journal::check_last_record() const {
  if (kept_.empty())
    return {};
  const auto head = read_range(descriptor_.get(), file_, kept_.back().offset, head_bytes);
  if (!head
      || (head->size() == head_bytes
          && number_at<std::uint64_t>(std::string_view{*head}.substr(8)) == kept_.back().number))
    return {};
  return tl::make_unexpected(storage_error{
    error_code::damaged, "the file " + file_.string() + " was overwritten while it was in use"});
}

std::uint64_t redo_journal::newest_beyond(std::uint64_t eighths) const noexcept {
  std::uint64_t newest = 0;
  auto left = used_;
  for (auto at = kept_.begin(); left > room_bytes() * eighths / 8; left -= (at++)->bytes)
    newest = at->number;
  return newest;
}

std::uint64_t redo_journal::due_for_release() const noexcept {
  // A quarter, in at most two pieces, is then free: enough for any record of up to an eighth.
  constexpr std::uint64_t kept_eighths = 6;
  const auto is_short_of_room = refused_bytes_ > (may_wrap_ ? room_bytes() / 8 : 0);
  if (is_full_ || is_short_of_room)
    return last_;
  return may_wrap_ ? newest_beyond(kept_eighths) : 0;
}

result<void> redo_journal::wipe(std::uint64_t offset, std::uint64_t blocks) {
  const auto begin = block_bytes + offset;
  const auto end = std::min(bytes_, begin + blocks * block_bytes);
  std::vector<bool> is_kept(blocks);
  for (const auto& record : kept_)
    for (auto at = std::max(begin, record.offset); at < std::min(end, record.offset + record.bytes);
         at += block_bytes)
      is_kept[(at - begin) / block_bytes] = true;
  const std::string block(block_bytes, unused);
  auto error = 0;
  for (auto at = begin; at < end && error == 0; at += block_bytes)
    if (!is_kept[(at - begin) / block_bytes])
      error = write_all(descriptor_.get(), block, at);
  if (error == 0 && ::fdatasync(descriptor_.get()) != 0)
    error = errno;
  return error == 0 ? result<void>{} : failed(error, "wipe", file_);
}

void redo_journal::release(std::uint64_t number) noexcept {
  for (; !kept_.empty() && kept_.front().number <= number; kept_.pop_front())
    used_ -= kept_.front().bytes;
  is_full_ = is_full_ && number < last_;
  refused_bytes_ = 0;
}

} // namespace touchline::storage
