#include "storage/streams/flow_rows.hpp"

#include "storage/streams/unanswered_commands.hpp"
#include "storage/varint.hpp"

#include <algorithm>
#include <functional>
#include <limits>
#include <utility>

namespace touchline::storage {

namespace {

/// The time in the key of a row of deferred commands.
constexpr std::uint64_t unanswered_key_ms = std::numeric_limits<std::int64_t>::max();

/// The records of a block that one block row lists.
class block_row {
public:
  block_row(char tag, std::string_view address, std::uint64_t first) noexcept
    : tag_{tag},
      address_{address},
      first_{first} {}

  /// `is_stored`: the row that is in the store has this record.
  void offer(const record_facts& facts, std::uint64_t position, bool is_stored) {
    if (!(tag_ == beginnings_row_tag ? facts.begins_flow : facts.is_set_aside))
      return;
    const auto began_ms = static_cast<std::uint64_t>(facts.began_ms);
    records_.emplace_back(began_ms, position - first_);
    if (is_stored)
      stored_ms_ = std::max(stored_ms_.value_or(0), began_ms);
    else
      is_changed_ = true;
  }

  void erase(write_batch& batch) const {
    if (stored_ms_)
      batch.erase_row(table::index, key(*stored_ms_));
  }

  void write(write_batch& batch) {
    if (!is_changed_)
      return;
    std::ranges::sort(records_, std::greater{});
    const auto newest_ms = records_.front().first;
    if (stored_ms_ != newest_ms)
      erase(batch);
    put(batch, newest_ms);
  }

  /// Lists the block's deferred commands that it does not answer itself. The time in this row's key
  /// is fixed, so that the key differs from that of the set-aside records and is always known.
  void write_unanswered(write_batch& batch, unanswered_commands commands) {
    records_.clear();
    for (const auto& [id, x] : commands.take())
      records_.emplace_back(x.first, x.second - first_);
    std::ranges::sort(records_, std::greater{});
    if (records_.empty())
      batch.erase_row(table::index, key(unanswered_key_ms));
    else
      put(batch, unanswered_key_ms);
  }

private:
  void put(write_batch& batch, std::uint64_t key_ms) const {
    std::string payload;
    for (auto previous_ms = key_ms; const auto& [began_ms, offset] : records_) {
      add_varint(payload, std::exchange(previous_ms, began_ms) - began_ms);
      add_varint(payload, offset);
    }
    batch.put_row(table::index, key(key_ms), payload);
  }

  std::string key(std::uint64_t newest_ms) const {
    std::string out(1, tag_);
    for (const auto& number : {to_big_endian(~newest_ms), to_big_endian(first_)})
      out.append(number.data(), number.size());
    return out.append(address_);
  }

  char tag_;
  std::string_view address_;
  std::uint64_t first_;
  std::vector<std::pair<std::uint64_t, std::uint64_t>> records_;
  /// The time in the key of the stored row, if there is one.
  std::optional<std::uint64_t> stored_ms_;
  bool is_changed_ = false;
};

struct block_rows {
  block_row beginnings;
  block_row set_aside;
  bool has_deferred = false;
  unanswered_commands unanswered = {};
};

/// The rows of a block whose records before `first_new` are stored. Passes the position and the
/// class of each record to `count`.
template <class Count>
block_rows rows_of_block(std::string_view address, const record_block& block,
                         std::uint64_t first_new, const Count& count) {
  block_rows rows{block_row{beginnings_row_tag, address, block.first()},
                  block_row{set_aside_row_tag, address, block.first()}};
  block.visit(0, [&](std::uint64_t position, std::string_view record) {
    if (const auto facts = facts_of(record); facts.message != 0) {
      rows.beginnings.offer(facts, position, position < first_new);
      rows.set_aside.offer(facts, position, position < first_new);
      rows.has_deferred = rows.has_deferred || facts.is_deferred;
      rows.unanswered.add(facts, position);
      count(position, class_of(facts).key());
    }
    return true;
  });
  return rows;
}

} // namespace

record_class class_of(const record_facts& facts) noexcept {
  return {facts.message, facts.begins_flow, facts.is_from_entity, facts.is_set_aside};
}

std::string count_row_key(std::string_view owner) {
  return std::string(1, count_row_tag).append(owner);
}

void add_count_row(std::string_view payload, record_counts& counts) {
  while (const auto key = take_varint(payload))
    counts[*key] += take_varint(payload).value_or(0);
}

std::vector<dated_record> read_block_row(std::string_view key, std::string_view payload) {
  std::vector<dated_record> out;
  if (key.size() <= block_row_head_bytes)
    return out;
  auto began_ms = ~read_big_endian(key.substr(1, position_bytes));
  const auto first = read_big_endian(key.substr(1 + position_bytes, position_bytes));
  while (const auto older_ms = take_varint(payload)) {
    began_ms -= *older_ms;
    out.push_back({static_cast<std::int64_t>(began_ms),
                   std::string{key.substr(block_row_head_bytes)},
                   first + take_varint(payload).value_or(0)});
  }
  return out;
}

bool is_unanswered_row(std::string_view key) noexcept {
  return key.size() > block_row_head_bytes
         && ~read_big_endian(key.substr(1, position_bytes)) == unanswered_key_ms;
}

void flow_row_writer::add(std::string_view address, const record_block& block, std::uint64_t first,
                          write_batch& batch) {
  auto rows = rows_of_block(address, block, first, [&](std::uint64_t position, std::uint64_t key) {
    if (position >= first)
      ++changes_[key];
  });
  rows.beginnings.write(batch);
  rows.set_aside.write(batch);
  if (rows.has_deferred)
    rows.set_aside.write_unanswered(batch, std::move(rows.unanswered));
}

void flow_row_writer::remove(std::string_view address, const record_block& block,
                             write_batch& batch) {
  auto rows = rows_of_block(address, block, block.next(),
                            [this](std::uint64_t, std::uint64_t key) { --changes_[key]; });
  rows.beginnings.erase(batch);
  rows.set_aside.erase(batch);
  if (rows.has_deferred)
    rows.set_aside.write_unanswered(batch, {});
}

void flow_row_writer::write_counts(std::string_view owner, std::string_view stored,
                                   write_batch& batch) const {
  record_counts counts;
  add_count_row(stored, counts);
  for (const auto& [key, change] : changes_)
    counts[key] = static_cast<std::uint64_t>(
      std::max<std::int64_t>(static_cast<std::int64_t>(counts[key]) + change, 0));
  std::string payload;
  for (const auto& [key, count] : counts)
    if (count > 0) {
      add_varint(payload, key);
      add_varint(payload, count);
    }
  if (payload.empty())
    batch.erase_row(table::index, count_row_key(owner));
  else
    batch.put_row(table::index, count_row_key(owner), payload);
}

} // namespace touchline::storage
