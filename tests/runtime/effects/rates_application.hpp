// An application whose effects have rates and keys, and a service that records their arrivals.
#pragma once

#include "rates_messages.hpp"
#include "touchline/application.hpp"
#include "touchline/entity.hpp"

#include <chrono>
#include <map>
#include <string>
#include <vector>

namespace rated {

struct depot {
  static constexpr std::string_view kind = "depot";
  using state = Depot;
  using event = Depot;
  using messages = touchline::message_list<Dispatch>;
  using calls = touchline::message_list<Book, Track, Scan, Claim>;

  static touchline::decided<event> decide(const state&, const Dispatch&, const touchline::header&);

  template <class Message>
  static touchline::decided<event> decide(const state&, const touchline::replied<Message>& x,
                                          const touchline::header&) {
    event ended;
    ended.set_done(x.result ? 1 : 0);
    ended.set_refused(x.result ? 0 : 1);
    return touchline::decision<event>{}.record(ended);
  }

  /// It has no timers of its own, but only an entity type with timers can set timeouts.
  static touchline::decided<event> decide(const state&, const touchline::timer_fired&,
                                          const touchline::header&) {
    return touchline::decision<event>{};
  }

  static void apply(state& present, const event& added);
  static std::optional<touchline::standing_effect> wanted_effect(const state& present,
                                                                 const std::string& key);
};

const touchline::application& rates_application();

template <class Effect>
Dispatch dispatch(const std::string& depot, uint32_t count, const std::string& courier = "hare") {
  Dispatch out;
  out.set_depot(depot);
  out.set_effect(touchline::number_of<Effect>);
  out.set_count(count);
  out.set_courier(courier);
  return out;
}

struct arrival {
  int64_t time_ms = 0;
  std::string parcel;
  std::string courier;
  std::string idempotency_key = {};
};

struct service {
  std::vector<arrival> arrivals;

  /// The most arrivals for one courier in any window of this length, including both of its ends.
  size_t most_within(std::chrono::milliseconds window) const;

  /// The arrivals from `from_ms` until before `to_ms`.
  size_t between(int64_t from_ms, int64_t to_ms) const;

  /// The arrivals whose parcel begins with `prefix`.
  std::vector<arrival> of(const std::string& prefix) const;
};

} // namespace rated
