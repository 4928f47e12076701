#include "storage/streams/memory_store.hpp"

#include <algorithm>
#include <mutex>
#include <utility>

namespace touchline::storage {

namespace {

using verb = write_batch::operation::verb;

} // namespace

// -- writing ------------------------------------------------------------------

result<void> memory_store::commit(std::span<const write_batch> batches) {
  const std::lock_guard lock{mutex_};
  if (closed_)
    return tl::make_unexpected(storage_error{
      error_code::closed, "the store is read-only after an earlier error: the disk has failed"});
  if (auto gathered = operations_.gather(batches); !gathered || operations_.empty())
    return gathered;
  if (auto failed = failure(); failed)
    return tl::make_unexpected(std::move(*failed));
  return write();
}

/// What was gathered.
result<void> memory_store::write() {
  changes_.clear();
  std::vector<const ordered_operation*> after_gaps;
  for (std::size_t i = 0; i < operations_.size(); ++i) {
    if (operations_.superseded(i))
      continue;
    if (const auto& op = operations_[i]; op.what == verb::append && !operations_.follows(i))
      if (const auto before = predecessor_of(op.key);
          before && !in(op.where).contains(before->view()))
        after_gaps.push_back(&op);
    if (auto refused = refusal_of(i); refused) {
      undo();
      return tl::make_unexpected(std::move(*refused));
    }
    apply(operations_[i]);
  }
  for (const auto* op : after_gaps)
    if (!continues_archive(op->key)) {
      undo();
      return tl::make_unexpected(gap_error(*op));
    }
  ++transactions_;
  journal_used_ = 0;
  return {};
}

std::optional<storage_error> memory_store::failure() {
  if (next_failure_)
    return std::exchange(next_failure_, std::nullopt);
  if (full_)
    return storage_error{error_code::disk_full, "the disk is full; free some space"};
  closed_ = broken_;
  if (broken_)
    return storage_error{error_code::io_error, "the disk has failed"};
  return std::nullopt;
}

std::optional<storage_error> memory_store::refusal_of(std::size_t i) const {
  const auto& op = operations_[i];
  if (op.what != verb::append)
    return std::nullopt;
  const auto& records = in(op.where);
  const auto found = records.find(op.key);
  if (found != records.end() && found->second != op.value)
    return conflict_error(op);
  return std::nullopt;
}

bool memory_store::continues_archive(std::string_view stream_key) const {
  const auto address = split_key(stream_key).name;
  const auto deleted = in(table::tombstones).find(address);
  if (deleted != in(table::tombstones).end() && covers_predecessor(deleted->second, stream_key))
    return true;
  const auto after = in(table::archive).lower_bound(stream_key);
  if (after == in(table::archive).begin())
    return false;
  const auto& [key, block] = *std::prev(after);
  return split_key(key).name == address && covers_predecessor(block, stream_key);
}

void memory_store::apply(const ordered_operation& op) {
  auto& entries = in(op.where);
  auto place = entries.lower_bound(op.key);
  const auto found = place != entries.end() && place->first == op.key;
  if (!found && op.what == verb::erase)
    return;
  if (!found) {
    changes_.push_back({op.where, std::string{op.key}, std::nullopt});
    entries.emplace_hint(place, op.key, op.value);
    return;
  }
  changes_.push_back({op.where, place->first, std::move(place->second)});
  if (op.what == verb::erase)
    entries.erase(place);
  else
    place->second = op.value;
}

void memory_store::undo() {
  for (; !changes_.empty(); changes_.pop_back()) {
    auto& last = changes_.back();
    if (last.before)
      in(last.where)[last.key] = std::move(*last.before);
    else
      in(last.where).erase(last.key);
  }
}

// -- the journal --------------------------------------------------------------

result<bool> memory_store::journal(std::span<const write_batch* const> batches) {
  const std::lock_guard lock{mutex_};
  std::vector<write_batch> copies;
  std::size_t bytes = 0;
  for (const auto* batch : batches)
    bytes += copies.emplace_back(*batch).encoded_bytes();
  if (closed_ || journal_used_ + bytes > journal_bytes_)
    return false;
  closed_ = broken_;
  if (broken_)
    return tl::make_unexpected(storage_error{error_code::io_error, "the disk has failed"});
  if (auto gathered = operations_.gather(copies); !gathered)
    return tl::make_unexpected(std::move(gathered.error()));
  changes_.clear();
  for (const auto& op : operations_)
    apply(op);
  journal_used_ += bytes;
  return true;
}

std::uint64_t memory_store::expiring_log_index(std::string_view group) const {
  const auto bounds = log_bounds(group).value_or(std::nullopt);
  const std::shared_lock lock{mutex_};
  return bounds && 2 * journal_used_ > journal_bytes_ ? bounds->last : 0;
}

void memory_store::set_journal(std::size_t bytes) {
  const std::lock_guard lock{mutex_};
  journal_bytes_ = bytes;
}

// -- the disk of a simulation -------------------------------------------------

void memory_store::set_disk_full(bool full) {
  const std::lock_guard lock{mutex_};
  full_ = full;
}

void memory_store::set_broken(bool broken) {
  const std::lock_guard lock{mutex_};
  broken_ = broken;
  closed_ = closed_ && broken;
}

void memory_store::fail_next(storage_error error) {
  const std::lock_guard lock{mutex_};
  next_failure_ = std::move(error);
}

std::unique_ptr<memory_store> memory_store::image() const {
  const std::shared_lock lock{mutex_};
  auto out = std::make_unique<memory_store>();
  out->tables_ = tables_;
  out->transactions_ = transactions_;
  out->journal_bytes_ = journal_bytes_;
  out->journal_used_ = journal_used_;
  return out;
}

std::uint64_t memory_store::transactions() const {
  const std::shared_lock lock{mutex_};
  return transactions_;
}

// -- reading ------------------------------------------------------------------

std::string memory_store::place() const {
  return "the in-memory store";
}

result<std::optional<std::string>> memory_store::get(table where, std::string_view key) const {
  const std::shared_lock lock{mutex_};
  const auto found = in(where).find(key);
  if (found == in(where).end())
    return std::nullopt;
  const auto payload = payload_of(where, key, found->second);
  if (!payload)
    return tl::make_unexpected(payload.error());
  return std::string{*payload};
}

result<void> memory_store::scan(table where, scan_step begin, const scan_visitor& visit) const {
  const std::shared_lock lock{mutex_};
  const auto& entries = in(where);
  auto place = entries.end();
  for (auto step = begin; step.what != scan_step::kind::stop;) {
    if (step.what == scan_step::kind::next)
      ++place;
    else
      place = entries.lower_bound(step.key);
    if (step.what == scan_step::kind::before) {
      if (place == entries.begin())
        return {};
      --place;
    }
    if (place == entries.end())
      return {};
    auto next = visit(place->first, place->second);
    if (!next)
      return tl::make_unexpected(std::move(next.error()));
    step = *next;
  }
  return {};
}

} // namespace touchline::storage
