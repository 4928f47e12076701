#include "storage/lmdb/lmdb_log.hpp"

#include "storage/layout.hpp"
#include "storage/little_endian.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

namespace touchline::storage {

namespace {

using verb = write_batch::operation::verb;

// A row, behind the header of its value: the number of frames (4 bytes), then for each frame the
// bytes of its group's name (1), whether entries are erased (1), its index (8), the bytes of its
// value or the number of entries that are gone (4), and the name; then the values. Numbers have the
// least significant byte first.
constexpr std::size_t count_bytes = 4;
constexpr std::size_t frame_bytes = 1 + 1 + 8 + 4;

std::string_view view(const std::array<char, position_bytes>& bytes) noexcept {
  return {bytes.data(), bytes.size()};
}

} // namespace

// -- rows ---------------------------------------------------------------------

/// Nothing when the payload is no row.
std::optional<std::vector<lmdb_log::frame>> lmdb_log::frames_of(std::string_view payload) {
  if (payload.size() < count_bytes)
    return std::nullopt;
  const auto count = number_at<std::uint32_t>(payload);
  auto rest = payload.substr(count_bytes);
  std::vector<frame> frames;
  std::vector<std::uint32_t> sizes;
  for (std::uint32_t i = 0; i < count; ++i) {
    if (rest.size() < frame_bytes)
      return std::nullopt;
    const auto name_bytes = static_cast<unsigned char>(rest[0]);
    const auto erases = rest[1] != 0;
    const auto number = number_at<std::uint32_t>(rest.substr(10));
    if (rest.size() < frame_bytes + name_bytes)
      return std::nullopt;
    frames.push_back({rest.substr(frame_bytes, name_bytes),
                      number_at<std::uint64_t>(rest.substr(2)),
                      erases ? number : 0,
                      {}});
    sizes.push_back(erases ? 0 : number);
    rest.remove_prefix(frame_bytes + name_bytes);
  }
  for (std::uint32_t i = 0; i < count; ++i) {
    if (rest.size() < sizes[i])
      return std::nullopt;
    frames[i].value = rest.substr(0, sizes[i]);
    rest.remove_prefix(sizes[i]);
  }
  return frames;
}

void lmdb_log::encode_row(std::string_view key, const std::vector<frame>& frames,
                          std::string& out) {
  out.assign(value_header_bytes, '\0');
  add_number(out, static_cast<std::uint32_t>(frames.size()));
  for (const auto& x : frames) {
    out += static_cast<char>(x.group.size());
    out += static_cast<char>(x.erased > 0);
    add_number(out, x.index);
    add_number(out, x.erased > 0 ? x.erased : static_cast<std::uint32_t>(x.value.size()));
    out += x.group;
  }
  for (const auto& x : frames)
    out += x.value;
  seal_value(table::log, key, out.data(), out.size());
}

std::string lmdb_log::convert_row(std::string_view key, std::string_view row,
                                  const entry_converter& convert) {
  const auto payload = open_value(table::log, key, row);
  auto frames = payload ? frames_of(*payload) : std::nullopt;
  if (!frames)
    return {};
  std::deque<std::string> values;
  for (auto& x : *frames) {
    if (x.erased > 0)
      continue;
    x.value = values.emplace_back(convert(key_buffer{x.group, x.index}.view(), x.value));
    if (x.value.empty())
      return {};
  }
  std::string out;
  encode_row(key, *frames, out);
  return out;
}

result<void> lmdb_log::prepare(const redo_journal* journal, std::uint64_t record) {
  released_.clear();
  released_values_.clear();
  if (journal == nullptr || record == 0)
    return {};
  for (const auto& [group, entries] : groups_)
    for (const auto& [index, where] : entries) {
      if (where.record == 0 || where.record > record)
        continue;
      auto value = journal->read_at(where.offset, where.size);
      if (!value)
        return tl::make_unexpected(std::move(value.error()));
      released_.push_back({group, index, 0, released_values_.emplace_back(std::move(*value))});
    }
  return {};
}

int lmdb_log::write(MDB_txn* txn, const ordered_operations& operations, bool cleans_thoroughly) {
  frames_.clear();
  moved_.clear();
  row_.clear();
  dropped_ = 0;
  std::vector<frame> wanted;
  const auto erase = [&wanted](std::string_view group, std::uint64_t index) {
    if (!wanted.empty() && wanted.back().erased > 0 && wanted.back().group == group
        && wanted.back().index + wanted.back().erased == index)
      ++wanted.back().erased;
    else
      wanted.push_back({group, index, 1, {}});
  };
  for (const auto& [group, indexes] : erased_)
    for (const auto index : indexes)
      erase(group, index);
  wanted.insert(wanted.end(), released_.begin(), released_.end());
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const auto& op = operations[i];
    if (op.where != table::log || operations.superseded(i))
      continue;
    const auto parts = split_key(op.key);
    const auto index = read_big_endian(parts.suffix);
    if (op.what == verb::put)
      wanted.push_back({parts.name, index, 0,
                        env_.to_stored(table::log, op.key, op.value, moved_.emplace_back())});
    else
      erase(parts.name, index);
  }
  const auto rewrites = cleans_thoroughly && live_bytes_ <= cleaning_.max_rewritten_bytes
                        && all_bytes_ >= live_bytes_ + cleaning_.min_freed_bytes;
  if (wanted.empty() && !rewrites && !has_stale_rows())
    return MDB_SUCCESS;
  // What is moved comes first: what the transaction does to the same entry counts.
  if (auto rc = drop_rows(txn, rewrites); rc != MDB_SUCCESS)
    return rc;
  frames_.insert(frames_.end(), wanted.begin(), wanted.end());

  const auto key_bytes = to_big_endian(first_row_ + rows_.size());
  encode_row(view(key_bytes), frames_, row_);
  auto key = lmdb_value(view(key_bytes));
  auto data = lmdb_value(row_);
  return mdb_put(txn, env_.dbi(table::log), &key, &data, MDB_APPEND);
}

/// From the oldest row on: those without an entry that is there, and while too much is gone also
/// others, whose entries move. A row that says that entries are gone has none of them behind it.
int lmdb_log::drop_rows(MDB_txn* txn, bool all) {
  auto left = all_bytes_;
  std::uint64_t moved = 0;
  for (; dropped_ < rows_.size(); ++dropped_) {
    const auto& row = rows_[dropped_];
    if (row.entries > 0) {
      const auto is_due
        = first_row_ + dropped_ < stale_before_ && moved < cleaning_.max_rewritten_bytes;
      if (!all && !is_due
          && (left <= 2 * live_bytes_ + cleaning_.slack_bytes || moved >= cleaning_.step_bytes))
        return MDB_SUCCESS;
      if (auto rc = move_row(txn, first_row_ + dropped_); rc != MDB_SUCCESS)
        return rc;
      moved += row.bytes;
    }
    left -= row.bytes;
    const auto key_bytes = to_big_endian(first_row_ + dropped_);
    auto key = lmdb_value(view(key_bytes));
    if (auto rc = mdb_del(txn, env_.dbi(table::log), &key, nullptr); rc != MDB_SUCCESS)
      return rc;
  }
  return MDB_SUCCESS;
}

int lmdb_log::move_row(MDB_txn* txn, std::uint64_t row) {
  const auto key_bytes = to_big_endian(row);
  auto key = lmdb_value(view(key_bytes));
  MDB_val data;
  if (auto rc = mdb_get(txn, env_.dbi(table::log), &key, &data); rc != MDB_SUCCESS)
    return rc;
  // LMDB's pages change below us: the bytes are ours from here on.
  moved_.emplace_back(storage::view(data));
  const auto payload = open_value(table::log, view(key_bytes), moved_.back());
  auto frames = payload ? frames_of(*payload) : std::nullopt;
  if (!frames)
    return MDB_CORRUPTED;
  for (auto& x : *frames)
    if (const auto* at = find_place(x.group, x.index); x.erased == 0 && at && at->row == row)
      frames_.push_back(x);
  return MDB_SUCCESS;
}

void lmdb_log::committed(compactor& compaction) {
  if (row_.empty())
    return;
  compaction.note_change(table::log, view(to_big_endian(first_row_ + rows_.size())), row_.size());
  for (auto row = first_row_; row < first_row_ + dropped_; ++row)
    compaction.note_change(table::log, view(to_big_endian(row)), 0);
  std::lock_guard guard{mutex_};
  learn(first_row_ + rows_.size(), row_, frames_);
  for (; dropped_ > 0; --dropped_) {
    all_bytes_ -= rows_.front().bytes;
    rows_.pop_front();
    ++first_row_;
  }
  frames_.clear();
  erased_.clear();
  released_.clear();
  released_values_.clear();
}

// -- where entries are --------------------------------------------------------

/// Takes note of a row: `frames` in the order in which they lie at the end of `value`.
void lmdb_log::learn(std::uint64_t row, std::string_view value, const std::vector<frame>& frames) {
  rows_.push_back({value.size(), 0});
  all_bytes_ += value.size();
  std::size_t behind = 0;
  for (const auto& x : frames)
    behind += x.value.size();
  auto offset = static_cast<std::uint32_t>(value.size() - behind);
  for (const auto& x : frames) {
    auto& entries = index_of(x.group);
    if (x.erased > 0) {
      // An entry in the journal is newer than any row.
      for (auto at = entries.lower_bound(x.index);
           at != entries.end() && at->first - x.index < x.erased;)
        if (const auto gone = at++; gone->second.record == 0)
          forget(entries, gone);
      continue;
    }
    if (auto at = entries.find(x.index); at != entries.end())
      forget(entries, at);
    const auto size = static_cast<std::uint32_t>(x.value.size());
    entries.emplace_hint(entries.end(), x.index, place{row, offset, size});
    offset += size;
    ++rows_.back().entries;
    ++entries_;
    live_bytes_ += size;
  }
}

void lmdb_log::journaled(const write_batch& batch, const write_batch::operation& op,
                         std::uint64_t record, std::uint64_t offset) {
  const auto parts = split_key(batch.key(op));
  const auto index = read_big_endian(parts.suffix);
  const std::lock_guard guard{mutex_};
  auto& entries = index_of(parts.name);
  if (const auto at = entries.find(index); at != entries.end()) {
    if (at->second.record == 0)
      erased_[std::string{parts.name}].insert(index);
    forget(entries, at);
  }
  if (op.what != verb::put)
    return;
  entries.emplace_hint(entries.end(), index, place{0, offset, op.value_bytes, record});
  ++entries_;
}

lmdb_log::group_index& lmdb_log::index_of(std::string_view group) {
  const auto found = groups_.find(group);
  return found != groups_.end() ? found->second : groups_[std::string{group}];
}

void lmdb_log::forget(group_index& entries, group_index::iterator at) {
  if (at->second.record == 0) {
    --rows_[at->second.row - first_row_].entries;
    live_bytes_ -= at->second.size;
  }
  --entries_;
  entries.erase(at);
}

result<void> lmdb_log::recover() {
  auto reader = env_.read();
  if (!reader)
    return tl::make_unexpected(std::move(reader.error()));
  int rc = MDB_SUCCESS;
  const auto cursor = open_cursor(reader->txn(), env_.dbi(table::log), rc);
  MDB_val key{};
  MDB_val data{};
  while (rc == MDB_SUCCESS
         && (rc = mdb_cursor_get(cursor.get(), &key, &data, MDB_NEXT)) == MDB_SUCCESS) {
    const auto row = read_big_endian(storage::view(key));
    if (rows_.empty())
      first_row_ = row;
    const auto value = storage::view(data);
    const auto frames = value.size() < value_header_bytes
                          ? std::nullopt
                          : frames_of(value.substr(value_header_bytes));
    if (!frames || row != first_row_ + rows_.size())
      return tl::make_unexpected(storage_error{
        error_code::damaged, describe(table::log, storage::view(key)) + " of "
                               + env_.directory().data_file().string()
                               + " is damaged; restore the data directory from a backup, or let "
                                 "the node rejoin the cluster with an empty one"});
    learn(row, value, *frames);
  }
  if (rc != MDB_NOTFOUND)
    return tl::make_unexpected(env_.error(rc, "read the log of"));
  return {};
}

const lmdb_log::place* lmdb_log::find_place(std::string_view group, std::uint64_t index) const {
  const auto found = groups_.find(group);
  if (found == groups_.end())
    return nullptr;
  const auto at = found->second.find(index);
  return at == found->second.end() ? nullptr : &at->second;
}

result<std::optional<std::string_view>> lmdb_log::find(MDB_txn* txn, const redo_journal* journal,
                                                       std::string_view group, std::uint64_t index,
                                                       std::string& buffer) const {
  const auto look_up = [&] {
    const std::lock_guard guard{mutex_};
    const auto* at = find_place(group, index);
    return at ? *at : place{};
  };
  const auto where = look_up();
  if (where.record != 0) {
    auto value = journal->read_at(where.offset, where.size);
    if (!value)
      return tl::make_unexpected(std::move(value.error()));
    buffer = std::move(*value);
    // Its record may have been released and overwritten meanwhile.
    return look_up() == where ? std::optional<std::string_view>{buffer} : std::nullopt;
  }
  const auto key_bytes = to_big_endian(where.row);
  auto key = lmdb_value(view(key_bytes));
  MDB_val data;
  if (where.row == 0 || mdb_get(txn, env_.dbi(table::log), &key, &data) != MDB_SUCCESS
      || data.mv_size < where.offset + where.size)
    return std::nullopt;
  return storage::view(data).substr(where.offset, where.size);
}

std::uint64_t lmdb_log::last_in_records(std::string_view group, std::uint64_t record) const {
  const std::lock_guard guard{mutex_};
  const auto found = groups_.find(group);
  std::uint64_t last = 0;
  if (record == 0 || found == groups_.end())
    return last;
  for (const auto& [index, where] : found->second) {
    if (where.record > record)
      break;
    last = where.record != 0 ? index : last;
  }
  return last;
}

std::optional<std::uint64_t> lmdb_log::next(std::string_view group, std::uint64_t index) const {
  std::lock_guard guard{mutex_};
  const auto found = groups_.find(group);
  if (found == groups_.end())
    return std::nullopt;
  const auto at = found->second.lower_bound(index);
  return at == found->second.end() ? std::nullopt : std::optional{at->first};
}

std::optional<log_range> lmdb_log::bounds(std::string_view group) const {
  std::lock_guard guard{mutex_};
  const auto found = groups_.find(group);
  if (found == groups_.end() || found->second.empty())
    return std::nullopt;
  return log_range{found->second.begin()->first, found->second.rbegin()->first};
}

lmdb_log::sizes lmdb_log::size() const {
  std::lock_guard guard{mutex_};
  return {entries_, rows_.size(), all_bytes_, live_bytes_};
}

} // namespace touchline::storage
