#include "nodes/access/read_ahead.hpp"

#include "actors/runtime/partitions/placement.hpp"

#include <algorithm>
#include <utility>

namespace touchline::nodes {

namespace {

/// Less than `address`, with hardly anything between the two.
std::string just_before(std::string_view address) {
  std::string out{address};
  auto last = static_cast<unsigned char>(out.back());
  out.pop_back();
  if (last > 1) {
    out += static_cast<char>(last - 1);
    out += '\xff';
  }
  return out;
}

} // namespace

read_ahead::read_ahead(read_channel& channel, std::uint32_t partitions, bool with_states)
  : channel_{channel},
    partitions_{partitions},
    with_states_{with_states} {}

read_ahead::part& read_ahead::part_of(std::uint32_t partition, std::string_view address) {
  const auto kind = with_states_ ? address.substr(0, address.find('/')) : std::string_view{};
  auto known = parts_.find(kind);
  if (known == parts_.end())
    known
      = parts_
          .try_emplace(std::string{parts_.size() + 1 < max_ahead_kinds ? kind : ""}, partitions_)
          .first;
  return known->second[partition];
}

const StoreReply::Entity* read_ahead::find(std::string_view address) {
  if (is_refused_ || address.empty())
    return nullptr;
  auto partition = actors::partition_of(address, partitions_);
  auto& x = part_of(partition, address);
  if (!covers(x, address) && !turn_to(x, partition, address))
    return nullptr;
  ++x.used;
  const auto& all = x.page.entities();
  auto at = std::ranges::lower_bound(all, address, {}, [](const StoreReply::Entity& entity) {
    return std::string_view{entity.address()};
  });
  return at != all.end() && at->address() == address ? &*at : nullptr;
}

bool read_ahead::covers(const part& x, std::string_view address) const {
  return x.is_there && address > x.after && (x.page.at_end() || address <= x.page.looked_to());
}

std::future<read_ahead::reply> read_ahead::ask(std::uint32_t partition, std::string after,
                                               std::size_t bytes) {
  return std::async(std::launch::async, [this, partition, after = std::move(after), bytes] {
    StoreQuery query;
    auto& read = *query.mutable_entities();
    read.set_after(after);
    read.set_with_states(with_states_);
    read.set_max_bytes(bytes);
    auto answer = channel_.ask(partition, query);
    return answer && answer->has_entities() ? reply{std::move(*answer->mutable_entities())}
                                            : std::nullopt;
  });
}

/// The page that is on its way takes the place of the one that is there.
bool read_ahead::take_next(part& x) {
  auto came = x.next.get();
  if (!came) {
    is_refused_ = true;
    return false;
  }
  x.after = x.is_there ? std::move(*x.page.mutable_looked_to()) : std::move(x.after);
  x.page = std::move(*came);
  x.is_there = true;
  x.used = 0;
  return true;
}

/// Who goes on in order gets larger and larger pages, and the next one before he asks.
bool read_ahead::turn_to(part& x, std::uint32_t partition, std::string_view address) {
  const auto kinds = with_states_ ? max_ahead_kinds : 1;
  const auto most = std::clamp(max_read_ahead_bytes / 2 / kinds / partitions_, min_ahead_page_bytes,
                               max_ahead_page_bytes);
  const auto goes_on = x.is_there && address > x.page.looked_to()
                       && 2 * x.used >= static_cast<std::size_t>(x.page.entities_size());
  if (goes_on && !x.next.valid())
    x.next = ask(partition, x.page.looked_to(), x.bytes);
  if (x.next.valid() && !take_next(x))
    return false;
  if (goes_on && covers(x, address)) {
    x.bytes = std::min(2 * x.bytes, most);
    if (!x.page.at_end())
      x.next = ask(partition, x.page.looked_to(), x.bytes);
    return true;
  }
  x.is_there = false;
  x.bytes = min_ahead_page_bytes;
  x.after = just_before(address);
  x.next = ask(partition, x.after, x.bytes);
  return take_next(x) && covers(x, address);
}

std::optional<storage::read_progress> visit_page(const StoreReply::Stream& page, std::uint64_t from,
                                                 const storage::read_limits& limits,
                                                 const storage::record_visitor& visit) {
  from = std::max<std::uint64_t>(from, 1);
  const auto count = static_cast<std::uint64_t>(page.records_size());
  if (from < page.first() || (from >= page.first() + count && !page.at_end()))
    return std::nullopt;
  storage::read_progress progress{from, true};
  std::size_t records = 0;
  std::size_t bytes = 0;
  for (auto i = from - page.first(); i < count; ++i) {
    const auto& record = page.records(static_cast<int>(i));
    bytes += record.size();
    progress.at_end = records == 0 || (records < limits.max_records && bytes <= limits.max_bytes);
    if (!progress.at_end)
      return progress;
    ++records;
    progress.at_end = visit(progress.next_position++, record);
    if (!progress.at_end)
      return progress;
  }
  progress.at_end = page.at_end();
  return progress;
}

} // namespace touchline::nodes
