#include "tests/runtime/effects/rates_application.hpp"

#include "touchline/effect.hpp"

#include <algorithm>

namespace rated {

namespace {

using namespace std::chrono_literals;

template <class Effect>
void add_calls(const Dispatch& order, touchline::decision<Depot>& out) {
  if (order.effect() != touchline::number_of<Effect>)
    return;
  touchline::call_options options;
  if (order.timeout_ms() != 0)
    options.timeout = std::chrono::milliseconds{order.timeout_ms()};
  for (uint32_t i = 0; i < order.count(); ++i) {
    Effect call;
    call.set_parcel(order.depot() + '-' + std::to_string(i));
    call.set_courier(order.courier());
    out.call(call, options);
  }
}

template <class Effect>
touchline::result_of_call<Effect> succeed(const Effect&, const touchline::effect_attempt&) {
  return Done{};
}

} // namespace

touchline::decided<Depot> depot::decide(const state&, const Dispatch& order,
                                        const touchline::header&) {
  event change;
  change.set_keeps_booking(order.keeps_booking());
  auto out = touchline::decision<event>{}.record(change);
  add_calls<Book>(order, out);
  add_calls<Track>(order, out);
  add_calls<Scan>(order, out);
  add_calls<Claim>(order, out);
  return out;
}

void depot::apply(state& present, const event& added) {
  present.set_done(present.done() + added.done());
  present.set_refused(present.refused() + added.refused());
  present.set_keeps_booking(present.keeps_booking() || added.keeps_booking());
}

std::optional<touchline::standing_effect> depot::wanted_effect(const state& present,
                                                               const std::string& key) {
  if (!present.keeps_booking())
    return std::nullopt;
  Book request;
  request.set_parcel("standing-" + key);
  request.set_courier("hare");
  return touchline::standing_effect{request};
}

const touchline::application& rates_application() {
  static const auto app = [] {
    touchline::application out{"rated", rates_messages()};
    out.entity<depot>()
      .effect<Book>(succeed<Book>, {.first_delay = 100ms,
                                    .longest_delay = 200ms,
                                    .rate = {5, 1s},
                                    .key = "{parcel}/{courier}"})
      .effect<Track>(succeed<Track>, {.rate = {2, 1s, "{courier}"}})
      .effect<Scan>(succeed<Scan>, {.rate = {1'000, 1s}})
      .effect<Claim>(succeed<Claim>, {.rate = {10, 1h, "{courier}"}})
      .effect<Bill>(succeed<Bill>,
                    {.key = "{period.year} {period.speed} {cents} {weight} {is_final}"});
    return out;
  }();
  return app;
}

size_t service::most_within(std::chrono::milliseconds window) const {
  std::map<std::string, std::vector<int64_t>> by_courier;
  size_t most = 0;
  for (const auto& x : arrivals) {
    auto& times = by_courier[x.courier];
    times.push_back(x.time_ms);
    const auto first = std::ranges::lower_bound(times, x.time_ms - window.count());
    most = std::max(most, static_cast<size_t>(times.end() - first));
  }
  return most;
}

size_t service::between(int64_t from_ms, int64_t to_ms) const {
  return static_cast<size_t>(std::ranges::count_if(
    arrivals, [=](const arrival& x) { return from_ms <= x.time_ms && x.time_ms < to_ms; }));
}

std::vector<arrival> service::of(const std::string& prefix) const {
  std::vector<arrival> out;
  std::ranges::copy_if(arrivals, std::back_inserter(out),
                       [&](const arrival& x) { return x.parcel.starts_with(prefix); });
  return out;
}

} // namespace rated
