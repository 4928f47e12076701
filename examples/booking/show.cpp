#include "application.hpp"

namespace booking {

using touchline::refuse;
using decision = touchline::decision<ShowEvent>;

constexpr uint32_t max_seats = 100'000;
constexpr uint32_t default_hold_seconds = 15 * 60;

decided<ShowEvent> show::decide(const Show& current, const OpenShow& open, const header&) {
  if (current.cents() != 0)
    return refuse(touchline::ALREADY_EXISTS, "The show is already on sale.");
  if (open.seats() == 0 || open.seats() > max_seats || open.cents() == 0)
    return refuse(touchline::INVALID_ARGUMENT, "A show needs 1 to 100,000 seats, and a price.");
  ShowEvent change;
  *change.mutable_opened() = open;
  if (open.hold_seconds() == 0)
    change.mutable_opened()->set_hold_seconds(default_hold_seconds);
  return decision{}.record(change);
}

decided<ShowEvent> show::decide(const Show& current, const GetShow&, const header&) {
  if (current.cents() == 0)
    return refuse(touchline::NOT_FOUND, "There is no such show.");
  return decision{}.answer_with(current);
}

decided<ShowEvent> show::decide(const Show& current, const Reserve& reserve, const header&) {
  if (current.cents() == 0)
    return refuse(touchline::NOT_FOUND, "There is no such show.");
  if (reserve.seats() == 0)
    return refuse(touchline::INVALID_ARGUMENT, "Choose at least one seat.");
  if (reserve.seats() > current.available())
    return refuse(touchline::CONFLICT, "There are not enough seats left.");
  ShowEvent change;
  *change.mutable_reserved() = reserve;
  Reserved reply;
  reply.set_cents(int64_t{current.cents()} * reserve.seats());
  reply.set_hold_seconds(current.hold_seconds());
  return decision{}.record(change).answer_with(reply);
}

decided<ShowEvent> show::decide(const Show& current, const Release& release, const header&) {
  if (!current.holds().contains(release.booking()))
    return refuse(touchline::NOT_FOUND, "The booking holds no seats.");
  ShowEvent change;
  *change.mutable_released() = release;
  return decision{}.record(change);
}

decided<ShowEvent> show::decide(const Show& current, const Sell& sell, const header&) {
  if (!current.holds().contains(sell.booking()))
    return refuse(touchline::NOT_FOUND, "The booking holds no seats.");
  ShowEvent change;
  *change.mutable_sold() = sell;
  return decision{}.record(change);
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
