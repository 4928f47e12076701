// Each co_await survives crashes. After a failure or cancellation, the compensations run in reverse
// order. The calls have no timeout, because their outcome would then be unknown.
#include "application.hpp"
#include "steps.hpp"

namespace booking {

using touchline::no_timeout;

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives its caller's arguments
task<> book(workflow<Booking>& w, Hold hold) {
  *w.status().mutable_hold() = hold;
  w.on_failure([](Booking& status, const touchline::refusal& why) {
    status.set_stage(Booking::RELEASED);
    status.set_reason(why.text);
  });
  const auto held = co_await w.call(reserve(hold), no_timeout);
  if (!held)
    co_return w.fail(held.error());
  w.compensate(release(hold));
  w.status().set_stage(Booking::HELD);
  w.status().set_cents(held->cents());
  w.answer(w.status());

  const auto pay = co_await w.signal<Pay>(std::chrono::seconds{held->hold_seconds()});
  if (!pay)
    co_return w.fail(touchline::CONFLICT, "The hold has expired.");
  const auto receipt = co_await w.call(charge(*pay, held->cents()));
  if (!receipt)
    co_return w.fail(receipt.error());
  w.compensate(refund(*receipt));

  const auto sold = co_await w.call(sell(hold), no_timeout);
  if (!sold)
    co_return w.fail(sold.error());
  w.status().set_stage(Booking::CONFIRMED);
}

} // namespace booking
