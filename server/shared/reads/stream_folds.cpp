#include "server/shared/reads/stream_folds.hpp"

#include <iterator>

namespace touchline::server {

storage::result<std::shared_ptr<const stream_fold>> stream_folds::advance(
  const std::string& address, std::uint64_t last, const factory& make) {
  slot x{address};
  if (const auto known = index_.find(address); known != index_.end()) {
    const auto at = known->second;
    if (at->place.position == last) {
      slots_.splice(slots_.begin(), slots_, at);
      return at->fold;
    }
    if (at->place.position < last)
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
  return nodes::follow_stream(
    from_, x.address, x.place, last, [&] { x.fold = make(); },
    [&](const Record* record) {
      ++records_read_;
      if (record && !record->event().empty())
        x.fold->take(*record);
    });
}

void stream_folds::drop(std::list<slot>::iterator at) {
  cached_bytes_ -= at->bytes;
  index_.erase(at->address);
  slots_.erase(at);
}

} // namespace touchline::server
