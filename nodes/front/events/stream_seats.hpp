// Limits a gateway's event streams: in total, for each caller and between shares.
#pragma once

#include "actors/runtime/fairness/share_counts.hpp"
#include "nodes/front/events/event_options.hpp"

#include <atomic>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace touchline::front {

/// Thread safe. Create it with `std::make_shared`.
class stream_seats : public std::enable_shared_from_this<stream_seats> {
public:
  /// Held for as long as a stream is open or about to open.
  struct seat {
    std::string caller;
    actors::share_key share;
    /// Another share has taken its place, so the stream must end.
    std::atomic<bool> is_displaced = false;
  };

  explicit stream_seats(const event_options& options) : options_{options} {}

  /// Null if there is no room.
  std::shared_ptr<const seat> take(const std::string& caller, const actors::share_key& share);

  size_t taken() const;
  uint64_t turned_away() const { return turned_away_; }
  uint64_t displaced() const { return displaced_; }

private:
  bool make_room(const actors::share_key& share);
  void leave(std::list<seat>::iterator place);

  const event_options options_;
  std::atomic<uint64_t> turned_away_ = 0;
  std::atomic<uint64_t> displaced_ = 0;
  mutable std::mutex mutex_;
  /// The newest is first.
  std::list<seat> seats_;
  /// Without the displaced seats.
  actors::share_counts shares_;
  std::map<std::string, size_t> of_caller_;
};

} // namespace touchline::front
