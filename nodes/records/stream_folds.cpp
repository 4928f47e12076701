#include "nodes/records/stream_folds.hpp"

#include "nodes/records/whole_stream.hpp"

#include <iterator>

namespace touchline::nodes {

storage::result<std::shared_ptr<const stream_fold>> stream_folds::advance(
  const std::string& address, std::uint64_t last, const factory& make) {
  slot x{address};
  if (const auto known = index_.find(address); known != index_.end()) {
    const auto at = known->second;
    if (at->position == last) {
      slots_.splice(slots_.begin(), slots_, at);
      return at->fold;
    }
    if (at->position < last)
      x = *at;
    drop(at);
  }
  if (!x.fold)
    x.fold = make();
  if (last == 0)
    return x.fold;
  if (auto done = read_into(x, last, make); !done)
    return tl::unexpected{std::move(done.error())};
  x.fold->caught_up();
  x.bytes = x.fold->bytes();
  while (!slots_.empty() && cached_bytes_ + x.bytes > max_bytes_)
    drop(std::prev(slots_.end()));
  cached_bytes_ += x.bytes;
  slots_.push_front(std::move(x));
  index_[address] = slots_.begin();
  return slots_.front().fold;
}

storage::result<void> stream_folds::read_into(slot& x, std::uint64_t last, const factory& make) {
  Record record;
  return read_whole_stream(
    from_, x.address, x.position + 1, [&](std::uint64_t position, std::string_view bytes) {
      ++records_read_;
      // Positions are never reused, so a stream that was deleted goes on after a gap or its end.
      if (x.position > 0 && (x.has_ended || position != x.position + 1))
        x.fold = make();
      x.position = position;
      const auto is_valid = record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
      x.has_ended = is_valid && record.ends_entity();
      if (is_valid && !record.event().empty())
        x.fold->take(record);
      return position < last;
    });
}

void stream_folds::drop(std::list<slot>::iterator at) {
  cached_bytes_ -= at->bytes;
  index_.erase(at->address);
  slots_.erase(at);
}

} // namespace touchline::nodes
