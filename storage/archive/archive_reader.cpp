#include "storage/archive/archive_reader.hpp"

#include "storage/streams/record_facts.hpp"

#include <algorithm>
#include <iterator>
#include <limits>
#include <utility>

namespace touchline::storage {

namespace {

constexpr auto no_limit = std::numeric_limits<std::size_t>::max();
constexpr auto end_of_stream = std::numeric_limits<std::uint64_t>::max();

/// Passes records to a visitor until it stops or the limits are reached.
class limited_visit {
public:
  limited_visit(std::uint64_t from, const read_limits& limits, const record_visitor& visit)
    : progress{from, true},
      limits_{limits},
      visit_{visit} {}

  /// Offers the record at `progress.next_position`. False if the read ends here.
  bool offer(std::string_view record) {
    bytes_ += record.size();
    progress.at_end
      = (records_ == 0 || (records_ < limits_.max_records && bytes_ <= limits_.max_bytes))
        && visit_(progress.next_position++, record);
    ++records_;
    return progress.at_end;
  }

  read_progress progress;

private:
  const read_limits& limits_;
  const record_visitor& visit_;
  std::size_t records_ = 0;
  std::size_t bytes_ = 0;
};

} // namespace

result<read_progress> archive_reader::read_stream(std::string_view address, std::uint64_t from,
                                                  const read_limits& limits,
                                                  const record_visitor& visit) const {
  auto deleted = deleted_up_to(address);
  if (!deleted)
    return tl::unexpected{std::move(deleted.error())};
  limited_visit read{std::max(from, *deleted + 1), limits, visit};
  auto& next = read.progress.next_position;
  for (;;) {
    const auto start = next;
    bool has_gap = false;
    const key_buffer first{address, next};
    auto done = from_.scan(table::streams, step::from(first.view()),
                           [&](std::string_view key, std::string_view value) -> result<step> {
                             if (split_key(key).name != address)
                               return step::stop();
                             has_gap = key != key_buffer{address, next}.view();
                             if (has_gap)
                               return step::stop();
                             return from_.payload_of(table::streams, key, value).map([&](auto x) {
                               return read.offer(x) ? step::next() : step::stop();
                             });
                           });
    if (!done)
      return tl::unexpected{std::move(done.error())};
    if (!read.progress.at_end || (next > start && !has_gap))
      return read.progress;
    auto block = block_with(address, next);
    if (!block)
      return tl::unexpected{std::move(block.error())};
    if (const auto& records = *block) {
      if (!records->visit(next, [&read](auto, auto record) { return read.offer(record); }))
        return read.progress;
      continue;
    }
    // It may have been deleted since the read began.
    deleted = deleted_up_to(address);
    if (!deleted)
      return tl::unexpected{std::move(deleted.error())};
    if (*deleted >= next)
      return read.progress;
    auto last = last_block(address);
    if (!last)
      return tl::unexpected{std::move(last.error())};
    if (has_gap || last->value_or(block_head{}).first > next)
      return from_.damaged(table::streams, key_buffer{address, next}.view(), "is missing");
    return read.progress;
  }
}

result<void> archive_reader::read_range(std::string_view address, std::uint64_t first,
                                        std::uint64_t last, const record_visitor& visit) const {
  const record_visitor within = [&](std::uint64_t position, std::string_view record) {
    return position <= last && visit(position, record) && position < last;
  };
  return read_stream(address, first, {no_limit, no_limit}, within).map([](auto) {});
}

result<std::uint64_t> archive_reader::deleted_up_to(std::string_view address) const {
  return from_.read_tombstone(address).map([](const auto& x) { return x ? x->position : 0; });
}

result<std::uint64_t> archive_reader::last_unarchived(std::string_view address) const {
  std::uint64_t last = 0;
  const key_buffer end{address, end_of_stream};
  return from_
    .scan(table::streams, step::before(end.view()),
          [&](std::string_view key, std::string_view value) -> result<step> {
            const auto parts = split_key(key);
            if (parts.name != address)
              return step::stop();
            return from_.payload_of(table::streams, key, value).map([&](auto) {
              last = read_big_endian(parts.suffix);
              return step::stop();
            });
          })
    .map([&last] { return last; });
}

result<std::uint64_t> archive_reader::last_position(std::string_view address) const {
  auto last = last_unarchived(address);
  if (last && *last == 0)
    last = last_block(address).map([](const auto& block) { return block ? block->last : 0; });
  if (!last || *last == 0)
    return last;
  return deleted_up_to(address).map([&last](auto deleted) { return *last > deleted ? *last : 0; });
}

result<std::vector<std::string>> archive_reader::addresses(std::string_view prefix,
                                                           std::string_view after,
                                                           std::size_t limit) const {
  std::vector<std::string> found;
  for (std::string last{after}; found.size() < limit;) {
    const auto wanted = limit - found.size();
    auto recent = from_.names(table::streams, prefix, last, wanted);
    auto archived = from_.names(table::archive, prefix, last, wanted);
    if (!recent || !archived)
      return !recent ? recent : archived;
    std::vector<std::string> both;
    std::ranges::set_union(*recent, *archived, std::back_inserter(both));
    both.resize(std::min(both.size(), wanted));
    for (const auto& address : both) {
      // The rows of a deleted entity are erased some time after its tombstone is written.
      auto position = deleted_up_to(address).and_then([&](auto deleted) {
        return deleted == 0 ? result<std::uint64_t>{1} : last_position(address);
      });
      if (!position)
        return tl::unexpected{std::move(position.error())};
      if (*position > 0)
        found.push_back(address);
    }
    if (both.size() < wanted)
      break;
    last = both.back();
  }
  return found;
}

/// The last block that begins before `end`. Copies its payload only if it reaches `end - 1`.
result<std::optional<block_head>> archive_reader::block_before(std::string_view address,
                                                               std::uint64_t end,
                                                               std::string* payload) const {
  std::optional<block_head> head;
  const key_buffer beyond{address, end};
  return from_
    .scan(table::archive, step::before(beyond.view()),
          [&](std::string_view key, std::string_view value) -> result<step> {
            if (split_key(key).name != address)
              return step::stop();
            const auto stored = from_.payload_of(table::archive, key, value);
            if (!stored)
              return tl::unexpected{stored.error()};
            head = head_of_block(key, *stored);
            if (!head)
              return from_.damaged(table::archive, key, "has an invalid header");
            if (payload && head->last >= end - 1)
              *payload = *stored;
            return step::stop();
          })
    .map([&head] { return head; });
}

result<std::optional<block_head>> archive_reader::last_block(std::string_view address) const {
  return block_before(address, end_of_stream, nullptr);
}

result<std::optional<record_block>> archive_reader::block_with(std::string_view address,
                                                               std::uint64_t position) const {
  std::string payload;
  auto found = block_before(address, position + 1, &payload);
  if (!found)
    return tl::unexpected{std::move(found.error())};
  const auto& head = *found;
  if (!head || head->last < position)
    return std::nullopt;
  auto block = record_block::decode(head->first, payload);
  if (!block)
    return from_.damaged(table::archive, key_buffer{address, head->first}.view(),
                         "cannot be decompressed");
  return block;
}

result<std::vector<std::string>> archive_reader::index_keys(const std::string& prefix,
                                                            std::size_t limit) const {
  std::vector<std::string> keys;
  return from_
    .scan(
      table::index, step::from(prefix),
      [&](std::string_view key, std::string_view value) -> result<step> {
        if (!key.starts_with(prefix) || keys.size() == limit)
          return step::stop();
        keys.emplace_back(key);
        return from_.payload_of(table::index, key, value).map([](auto) { return step::next(); });
      })
    .map([&keys] { return std::move(keys); });
}

result<std::optional<std::uint64_t>> archive_reader::find_command(std::string_view address,
                                                                  std::string_view id) const {
  auto keys = index_keys(id_row_prefix(id, address), no_limit);
  if (!keys)
    return tl::unexpected{std::move(keys.error())};
  std::optional<std::uint64_t> found;
  for (const auto& key : *keys) {
    const auto first = read_id_row(key).value_or(id_row{}).first;
    auto done = read_range(address, first, first + index_window - 1,
                           [&](std::uint64_t position, std::string_view record) {
                             if (facts_of(record).has_command(id))
                               found = std::max(found.value_or(0), position);
                             return true;
                           });
    if (!done)
      return tl::unexpected{std::move(done.error())};
  }
  return found;
}

result<void> archive_reader::find_flow(std::string_view id, std::size_t limit,
                                       std::vector<record_range>& out) const {
  auto keys = index_keys(id_row_prefix(id), limit);
  if (!keys)
    return tl::unexpected{std::move(keys.error())};
  for (const auto& key : *keys) {
    const auto row = read_id_row(key);
    if (!row)
      return from_.damaged(table::index, key, "has an invalid key");
    auto entities = index_keys(entity_row_prefix(row->address_hash), no_limit);
    if (!entities)
      return tl::unexpected{std::move(entities.error())};
    for (const auto& entity : *entities)
      if (out.size() < limit)
        out.push_back({std::string{owner_of_index_row(entity)},
                       std::max<std::uint64_t>(row->first, 1), row->first + index_window - 1});
  }
  return {};
}

result<void> archive_reader::visit_rows(table where, const std::string& prefix,
                                        const stream_row_visitor& visit) const {
  for (std::optional<std::string> next = prefix; next;) {
    const auto first = *std::exchange(next, std::nullopt);
    std::size_t visited = 0;
    auto done = from_.scan(where, step::from(first),
                           [&](std::string_view key, std::string_view value) -> result<step> {
                             if (++visited > max_visited_keys)
                               next = key;
                             if (next || !key.starts_with(prefix))
                               return step::stop();
                             return from_.payload_of(where, key, value).map([&](auto payload) {
                               return visit(key, payload) ? step::next() : step::stop();
                             });
                           });
    if (!done)
      return done;
  }
  return {};
}

} // namespace touchline::storage
