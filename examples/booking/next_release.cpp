// The box office's second release, which cluster_test.cpp upgrades to. Its workflow has a new step.
#include "application.hpp"

namespace {

using namespace booking;

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives its caller's arguments
task<> check_and_book(workflow_for<Hold>& w, Hold hold) {
  if (w.since(2)) {
    const auto seats = co_await w.call(make<GetShow>({.show = hold.show()}), touchline::no_timeout);
    if (seats && seats->available() == 0)
      co_return w.fail(touchline::CONFLICT, "The show is sold out.");
  }
  co_await book(w, hold);
}

} // namespace

int main(int argc, char** argv) {
  using namespace std::chrono_literals;
  touchline::application app{"booking", booking_messages()};
  add_lists(app);
  app.revision(2, "1.1.0")
    .entity<show>()
    .workflow<check_and_book>(booking_options)
    .query<GetSpending>(add_up_spending)
    .effect<Charge>(charge_card, {.concurrency = 16, .timeout = 10s})
    .effect<Refund>(refund_payment, {.timeout = 10s})
    .setting("payments-url")
    .setting("payments-key", {.is_secret = true});
  return touchline::run(app, argc, argv);
}
