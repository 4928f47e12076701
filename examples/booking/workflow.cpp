// Each co_await survives crashes. After a failure or cancellation, the compensations run in reverse
// order. They can follow their calls, because nothing times out: see `booking_options`.
#include "application.hpp"

namespace booking {

using touchline::no_timeout;

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives its caller's arguments
task<> book(workflow_for<Hold>& w, Hold hold) {
  *w.status().mutable_hold() = hold;
  w.on_failure([](Booking& status, const touchline::refusal& why) {
    status.set_stage(Booking::RELEASED);
    status.set_reason(why.text);
  });
  const auto reserve = make<Reserve>({hold.show(), hold.booking(), hold.seats()});
  const auto held = co_await w.require(reserve, no_timeout);
  w.compensate(make<Release>({.show = hold.show(), .booking = hold.booking()}));
  w.status().set_stage(Booking::HELD);
  w.status().set_cents(held.cents());
  w.answer(w.status());

  const auto pay = co_await w.signal<Pay>(std::chrono::seconds{held.hold_seconds()});
  if (!pay)
    co_return w.fail(touchline::CONFLICT, "The hold has expired.");
  const auto receipt = co_await w.require(
    make<Charge>({.card = pay->card(), .cents = held.cents(), .customer = pay->customer()}));
  w.compensate(make<Refund>({.payment = receipt.payment()}));

  co_await w.require(make<Sell>({.show = hold.show(), .booking = hold.booking()}), no_timeout);
  w.status().set_stage(Booking::CONFIRMED);
}

} // namespace booking
