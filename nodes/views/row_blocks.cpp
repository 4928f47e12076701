#include "nodes/views/row_blocks.hpp"

#include "nodes/views/row_encoding.hpp"
#include "storage/archive/compression.hpp"
#include "storage/limits.hpp"

#include <algorithm>

namespace touchline::nodes {

namespace {

/// Raise it with any change to how views are stored. A gateway rebuilds a file in another layout.
constexpr uint64_t view_layout = 1;
constexpr const char* blocks_summary = "views";

/// The rows that one transaction writes, before compression.
constexpr std::size_t merge_step_bytes = std::size_t{2} << 20;

std::string heading_name(uint64_t number) {
  return "heading/" + std::to_string(number);
}

std::string block_name(uint64_t number) {
  return "block/" + std::to_string(number);
}

std::string pending_name(uint64_t number) {
  return "pending/" + std::to_string(number);
}

template <class Rows>
auto first_row_from(const Rows& all, std::string_view key) {
  return std::partition_point(all.begin(), all.end(), [key](auto& x) { return x.first < key; });
}

template <class Rows>
std::size_t bytes_of_rows(const Rows& all) {
  std::size_t sum = 0;
  for (const auto& [key, value] : all)
    sum += key.size() + value.size();
  return sum;
}

} // namespace

key_range key_range::with_prefix(std::string prefix) {
  auto end = prefix.substr(0, prefix.find_last_not_of('\xff') + 1);
  end.back() = static_cast<char>(end.back() + 1);
  return {std::move(prefix), std::move(end)};
}

void key_range::start_after(std::string_view key) {
  if (key >= from)
    from = std::string{key} + '\0';
}

row_blocks::row_blocks(std::unique_ptr<storage::store> from) : store_{std::move(from)} {
  const auto summary = read_value(blocks_summary);
  stored_field_reader fields{summary};
  if (!summary.empty() && fields.number() != view_layout) {
    failure_ = {storage::error_code::incompatible, "the views were stored by another release"};
    return;
  }
  numbers_ = static_cast<uint32_t>(fields.number());
  pending_pieces_ = fields.number();
  for (uint32_t i = 0; i < numbers_ && !failure_; ++i) {
    const auto stored = read_value(heading_name(i));
    fields = {stored};
    if (const auto row_count = static_cast<uint32_t>(fields.number()); row_count > 0)
      directory_.emplace(fields.text(), heading{i, row_count});
    else
      free_numbers_.push_back(i);
  }
  row_changes pending;
  for (uint64_t i = 0; i < pending_pieces_ && !failure_; ++i) {
    const auto piece = read_compressed(pending_name(i));
    for (fields = {piece}; !fields.rest.empty();)
      if (auto& change = pending[std::string{fields.text()}]; fields.number() != 0)
        change.value = fields.text();
  }
  while (!pending.empty() && !failure_)
    if (auto merged = merge_step(pending); !merged)
      failure_ = std::move(merged.error());
}

// -- reading --------------------------------------------------------------------------------------

std::string row_blocks::read_value(const std::string& name) {
  auto found = store_->meta(name);
  if (!found)
    failure_ = found.error();
  return found && *found ? std::move(**found) : std::string{};
}

std::string row_blocks::read_compressed(const std::string& name) {
  auto bytes = storage::decompress(read_value(name), storage::max_value_bytes);
  if (!bytes && !failure_)
    failure_ = {storage::error_code::damaged, name + " of the views is missing or damaged"};
  return std::move(bytes).value_or("");
}

std::shared_ptr<const row_blocks::block> row_blocks::read_block(const heading& x) {
  const auto name = block_name(x.number);
  if (const auto* cached = cache_.find(name); cached && *cached)
    return *cached;
  auto out = std::make_shared<block>();
  out->bytes = read_compressed(name);
  out->rows.reserve(x.rows);
  for (stored_field_reader fields{out->bytes}; !fields.rest.empty();) {
    const auto key = fields.text();
    out->rows.emplace_back(key, fields.text());
  }
  if (out->bytes.size() <= 4 * row_block_bytes)
    cache_.put(name, out);
  return out;
}

/// The first block also takes the keys before its own.
row_blocks::directory::const_iterator row_blocks::block_of(std::string_view key) const {
  const auto next = directory_.upper_bound(key);
  return next == directory_.begin() ? next : std::prev(next);
}

bool row_blocks::scan(const key_range& range, const row_visitor& visit) {
  for (auto at = block_of(range.from); at != directory_.end() && at->first < range.to; ++at) {
    // A single row can be large, and its key is known without reading it.
    if (at->second.rows == 1 && at->first < range.from)
      continue;
    const auto found = read_block(at->second);
    for (auto row = first_row_from(found->rows, range.from);
         row != found->rows.end() && row->first < range.to; ++row)
      if (!visit(row->first, row->second))
        return false;
  }
  return true;
}

uint64_t row_blocks::count(const key_range& range) {
  uint64_t sum = 0;
  for (auto at = block_of(range.from); at != directory_.end() && at->first < range.to; ++at) {
    if (const auto next = std::next(at);
        at->first >= range.from && next != directory_.end() && next->first <= range.to) {
      sum += at->second.rows;
      continue;
    }
    const auto edge = read_block(at->second);
    sum += static_cast<uint64_t>(first_row_from(edge->rows, range.to)
                                 - first_row_from(edge->rows, range.from));
  }
  return sum;
}

// -- writing --------------------------------------------------------------------------------------

/// A transaction, and what changes in memory if it succeeds.
struct row_blocks::merge_plan {
  row_changes::const_iterator next;
  row_changes::const_iterator end;
  uint32_t numbers = 0;
  /// How many of `free_numbers_` are still free.
  std::size_t free_count = 0;
  std::vector<uint32_t> freed = {};
  std::vector<directory::const_iterator> removed = {};
  directory added = {};
  std::size_t bytes = 0;
  storage::write_batch batch = {};
};

/// Rewrites the block of the next change. If little of it is left, the following block joins it.
void row_blocks::plan_next_blocks(merge_plan& plan) {
  row_list merged;
  const auto take_change = [&] {
    const auto& [key, change] = *plan.next++;
    if (change.value)
      merged.emplace_back(key, *change.value);
    plan.bytes += key.size() + (change.value ? change.value->size() : 0);
  };
  const auto has_change
    = [&plan] { return plan.next != plan.end && plan.bytes < merge_step_bytes; };
  std::vector<std::shared_ptr<const block>> old;
  auto at = block_of(plan.next->first);
  do {
    if (at != directory_.end()) {
      for (const auto& row : old.emplace_back(read_block(at->second))->rows) {
        auto is_replaced = false;
        for (; has_change() && plan.next->first <= row.first; take_change())
          is_replaced = plan.next->first == row.first;
        if (!is_replaced)
          merged.push_back(row);
      }
      plan.freed.push_back(at->second.number);
      plan.removed.push_back(at++);
    }
    while (has_change() && (at == directory_.end() || plan.next->first < at->first))
      take_change();
  } while (at != directory_.end() && old.size() < 2 && !merged.empty()
           && bytes_of_rows(merged) < row_block_bytes / 4);
  for (const auto& x : old)
    plan.bytes += x->bytes.size();
  add_blocks(plan, merged);
}

void row_blocks::add_blocks(merge_plan& plan, const row_list& merged) {
  const auto total = bytes_of_rows(merged);
  const auto even_share = total / (total / row_block_bytes + 1);
  for (auto row = merged.begin(); row != merged.end();) {
    const auto first = row;
    std::string bytes;
    for (std::size_t size = 0; row != merged.end() && size <= even_share; ++row) {
      if (row != first && row->second.size() > row_block_bytes)
        break;
      add_stored_fields(bytes, row->first, row->second);
      size += row->first.size() + row->second.size();
    }
    heading added{0, static_cast<uint32_t>(row - first)};
    if (plan.freed.empty()) {
      added.number = plan.free_count > 0 ? free_numbers_[--plan.free_count] : plan.numbers++;
    } else {
      added.number = plan.freed.back();
      plan.freed.pop_back();
    }
    plan.batch.put_meta(heading_name(added.number), stored_fields(added.rows, first->first));
    plan.batch.put_meta(block_name(added.number), storage::compress(bytes));
    plan.added.emplace(first->first, added);
  }
}

/// Stores the changes that the plan leaves for later steps, and returns the number of pieces.
uint64_t row_blocks::add_pending(merge_plan& plan) const {
  if (plan.next == plan.end) {
    for (uint64_t i = 0; i < pending_pieces_; ++i)
      plan.batch.put_meta(pending_name(i), "");
    return 0;
  }
  if (pending_pieces_ > 0)
    return pending_pieces_;
  uint64_t pieces = 0;
  for (auto at = plan.next; at != plan.end;) {
    std::string piece;
    for (; at != plan.end && piece.size() < merge_step_bytes; ++at) {
      add_stored_fields(piece, at->first, at->second.value.has_value());
      if (at->second.value)
        add_stored_fields(piece, *at->second.value);
    }
    plan.batch.put_meta(pending_name(pieces++), storage::compress(piece));
  }
  return pieces;
}

storage::result<void> row_blocks::merge_step(row_changes& changes) {
  merge_plan plan{changes.begin(), changes.end(), numbers_, free_numbers_.size()};
  while (plan.next != plan.end && plan.bytes < merge_step_bytes)
    plan_next_blocks(plan);
  if (failure_)
    return tl::unexpected{*failure_};
  for (const auto number : plan.freed) {
    plan.batch.put_meta(heading_name(number), "");
    plan.batch.put_meta(block_name(number), "");
  }
  const auto pieces = add_pending(plan);
  plan.batch.put_meta(blocks_summary, stored_fields(view_layout, plan.numbers, pieces));
  if (auto written = store_->commit({&plan.batch, 1}); !written) {
    if (written.error().code != storage::error_code::disk_full)
      failure_ = written.error();
    return written;
  }
  for (const auto at : plan.removed) {
    if (auto* cached = cache_.find(block_name(at->second.number)))
      cached->reset();
    directory_.erase(at);
  }
  directory_.merge(plan.added);
  numbers_ = plan.numbers;
  free_numbers_.resize(plan.free_count);
  free_numbers_.insert(free_numbers_.end(), plan.freed.begin(), plan.freed.end());
  pending_pieces_ = pieces;
  changes.erase(changes.begin(), plan.next);
  return {};
}

storage::result<void> row_blocks::move_to(std::unique_ptr<storage::store> target) {
  auto at = directory_.begin();
  do {
    storage::write_batch batch;
    for (std::size_t bytes = 0; at != directory_.end() && bytes < merge_step_bytes; ++at)
      for (const auto& name : {heading_name(at->second.number), block_name(at->second.number)}) {
        const auto value = read_value(name);
        batch.put_meta(name, value);
        bytes += value.size();
      }
    // Without its summary, an interrupted copy opens as empty.
    if (at == directory_.end())
      batch.put_meta(blocks_summary, stored_fields(view_layout, numbers_, pending_pieces_));
    if (failure_)
      return tl::unexpected{*failure_};
    if (auto written = target->commit({&batch, 1}); !written)
      return written;
  } while (at != directory_.end());
  store_ = std::move(target);
  return {};
}

} // namespace touchline::nodes
