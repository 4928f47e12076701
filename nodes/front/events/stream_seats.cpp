#include "nodes/front/events/stream_seats.hpp"

#include <algorithm>

namespace touchline::front {

std::shared_ptr<const stream_seats::seat> stream_seats::take(const std::string& caller,
                                                             const actors::share_key& share) {
  const std::lock_guard guard{mutex_};
  const auto own = of_caller_.find(caller);
  if ((own == of_caller_.end() ? 0 : own->second) >= options_.streams_per_caller
      || (shares_.total() >= options_.streams && !make_room(share))) {
    ++turned_away_;
    return nullptr;
  }
  ++of_caller_[caller];
  shares_.add(share);
  auto& added = seats_.emplace_front();
  added.caller = caller;
  added.share = share;
  return {&added,
          [self = shared_from_this(), at = seats_.begin()](const seat*) { self->leave(at); }};
}

size_t stream_seats::taken() const {
  const std::lock_guard guard{mutex_};
  return shares_.total();
}

bool stream_seats::make_room(const actors::share_key& share) {
  const auto larger = shares_.find_displaced(share);
  if (!larger)
    return false;
  const auto newest = std::ranges::find_if(
    seats_, [&larger](const seat& x) { return x.share == larger && !x.is_displaced; });
  newest->is_displaced = true;
  shares_.remove(*larger);
  ++displaced_;
  return true;
}

void stream_seats::leave(std::list<seat>::iterator place) {
  const std::lock_guard guard{mutex_};
  if (!place->is_displaced)
    shares_.remove(place->share);
  if (--of_caller_[place->caller] == 0)
    of_caller_.erase(place->caller);
  seats_.erase(place);
}

} // namespace touchline::front
