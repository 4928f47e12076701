#include "application.hpp"

namespace booking {

using touchline::refuse;

constexpr uint32_t max_seats = 100'000;
constexpr uint32_t default_hold_seconds = 15 * 60;

show::outcome<OpenShow> show::decide(const Show& current, const OpenShow& open) {
  if (current.cents() != 0)
    return refuse(touchline::ALREADY_EXISTS, "The show is already on sale.");
  if (open.seats() == 0 || open.seats() > max_seats || open.cents() == 0)
    return refuse(touchline::INVALID_ARGUMENT, "A show needs 1 to 100,000 seats, and a price.");
  auto change = make<ShowEvent>({.opened = open});
  if (open.hold_seconds() == 0)
    change.mutable_opened()->set_hold_seconds(default_hold_seconds);
  return record(change);
}

show::outcome<GetShow> show::decide(const Show& current, const GetShow&) {
  if (current.cents() == 0)
    return refuse(touchline::NOT_FOUND, "There is no such show.");
  return current;
}

show::outcome<Reserve> show::decide(const Show& current, const Reserve& reserve) {
  if (current.cents() == 0)
    return refuse(touchline::NOT_FOUND, "There is no such show.");
  if (reserve.seats() == 0)
    return refuse(touchline::INVALID_ARGUMENT, "Choose at least one seat.");
  if (reserve.seats() > current.available())
    return refuse(touchline::CONFLICT, "There are not enough seats left.");
  const auto cents = int64_t{current.cents()} * reserve.seats();
  return record(make<ShowEvent>({.reserved = reserve}))
    .answer_with(make<Reserved>({.cents = cents, .hold_seconds = current.hold_seconds()}));
}

show::outcome<Release> show::decide(const Show& current, const Release& release) {
  if (!current.holds().contains(release.booking()))
    return refuse(touchline::NOT_FOUND, "The booking holds no seats.");
  return record(make<ShowEvent>({.released = release}));
}

show::outcome<Sell> show::decide(const Show& current, const Sell& sell) {
  if (!current.holds().contains(sell.booking()))
    return refuse(touchline::NOT_FOUND, "The booking holds no seats.");
  return record(make<ShowEvent>({.sold = sell}));
}

void show::apply(Show& current, const ShowEvent& change) {
  auto& holds = *current.mutable_holds();
  if (change.has_opened()) {
    current.set_available(change.opened().seats());
    current.set_cents(change.opened().cents());
    current.set_hold_seconds(change.opened().hold_seconds());
  } else if (change.has_reserved()) {
    current.set_available(current.available() - change.reserved().seats());
    holds[change.reserved().booking()] = change.reserved().seats();
  } else if (change.has_released()) {
    current.set_available(current.available() + holds[change.released().booking()]);
    holds.erase(change.released().booking());
  } else if (change.has_sold()) {
    current.set_sold(current.sold() + holds[change.sold().booking()]);
    holds.erase(change.sold().booking());
  }
}

} // namespace booking
