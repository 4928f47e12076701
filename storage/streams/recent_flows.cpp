#include "storage/streams/recent_flows.hpp"

#include "storage/archive/archive_layout.hpp"
#include "storage/streams/record_facts.hpp"

#include <chrono>
#include <thread>
#include <utility>

namespace touchline::storage {

namespace {

/// What a stream takes besides its address and its hashes.
constexpr std::size_t recent_stream_bytes = 128;

/// Rows that are read while commits have to wait for the index.
constexpr std::size_t rows_per_lock = 1'024;

/// Without a pause, the builder would take the lock again before a waiting commit has woken up.
constexpr std::chrono::microseconds pause_for_commits{20};

/// Commits can void the index while it is built, for instance while a snapshot is installed.
constexpr int max_build_attempts = 3;

} // namespace

void recent_flows::committed(const ordered_operations& operations) {
  const std::lock_guard lock{mutex_};
  for (std::size_t i = 0; i < operations.size() && (is_complete_ || !built_to_.empty()); ++i) {
    const auto& op = operations[i];
    if (op.where != table::streams || (!is_complete_ && op.key > built_to_))
      continue;
    if (op.what == write_batch::operation::verb::erase)
      remove(op.key);
    else if (!operations.superseded(i))
      add(op.key, op.value.substr(value_header_bytes));
  }
}

result<bool> recent_flows::find(std::string_view id, std::uint64_t rows, const row_source& source,
                                std::size_t limit, std::vector<record_range>& out) {
  for (int attempts = 0;; std::this_thread::sleep_for(pause_for_commits)) {
    const std::lock_guard lock{mutex_};
    if (std::exchange(has_overflowed_, false))
      too_many_rows_ = rows / 2;
    if (is_complete_) {
      const auto hash = index_hash(id);
      for (const auto& [address, x] : streams_)
        for (auto i = x.removed; i < x.flows.size(); ++i)
          if (x.flows[i] == hash && out.size() < limit)
            out.push_back({address, x.first + i, x.first + i});
      return true;
    }
    if (built_to_.empty() && (rows >= too_many_rows_ || ++attempts > max_build_attempts))
      return false;
    std::size_t read = 0;
    bool is_stopped = false;
    const auto after = built_to_;
    auto done = source(after, [&](std::string_view key, std::string_view record) {
      built_to_ = key;
      add(key, record);
      is_stopped = built_to_.empty() || ++read == rows_per_lock;
      return !is_stopped;
    });
    if (!done)
      return tl::unexpected{std::move(done.error())};
    is_complete_ = !is_stopped;
  }
}

void recent_flows::add(std::string_view key, std::string_view record) {
  const auto [address, suffix] = split_key(key);
  const auto position = read_big_endian(suffix);
  auto found = streams_.find(address);
  if (found == streams_.end()) {
    found = streams_.emplace(address, stream{position, {}, 0}).first;
    bytes_ += recent_stream_bytes + address.size();
  }
  auto& x = found->second;
  const auto next = x.first + x.flows.size();
  if (position < x.first + x.removed || position > next)
    return reset();
  if (position < next)
    return;
  x.flows.push_back(index_hash(facts_of(record).flow));
  bytes_ += sizeof(std::uint32_t);
  if (bytes_ > max_bytes_) {
    reset();
    has_overflowed_ = true;
  }
}

/// Rows are erased from the start of a stream.
void recent_flows::remove(std::string_view key) {
  const auto [address, suffix] = split_key(key);
  const auto found = streams_.find(address);
  if (found == streams_.end())
    return;
  auto& x = found->second;
  if (read_big_endian(suffix) != x.first + x.removed)
    return;
  bytes_ -= sizeof(std::uint32_t);
  if (++x.removed == x.flows.size()) {
    bytes_ -= recent_stream_bytes + address.size();
    streams_.erase(found);
  } else if (2 * x.removed > x.flows.size()) {
    x.flows = {x.flows.begin() + static_cast<std::ptrdiff_t>(x.removed), x.flows.end()};
    x.first += std::exchange(x.removed, 0);
  }
}

void recent_flows::reset() {
  streams_.clear();
  bytes_ = 0;
  built_to_.clear();
  is_complete_ = false;
}

} // namespace touchline::storage
