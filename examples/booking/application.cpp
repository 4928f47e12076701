#include "application.hpp"

namespace booking {

touchline::application booking_application() {
  using namespace std::chrono_literals;
  touchline::application app{"booking", booking_messages()};
  add_lists(app);
  return app.entity<show>()
    .workflow<book>(booking_options)
    .query<GetSpending>(add_up_spending)
    .effect<Charge>(charge_card, {.concurrency = 16, .timeout = 10s})
    .effect<Refund>(refund_payment, {.timeout = 10s})
    .setting("payments-url")
    .setting("payments-key", {.is_secret = true});
}

} // namespace booking
