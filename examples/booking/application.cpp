#include "application.hpp"

namespace booking {

touchline::application booking_application() {
  using namespace std::chrono_literals;
  return touchline::application{"booking", booking_messages()}
    .entity<show>()
    .workflow<book>("booking",
                    {.expire_after = 30 * 24h, .cancelled_by = touchline::number_of<Cancel>})
    .effect<Charge>(charge_card, {.concurrency = 16, .timeout = 10s})
    .effect<Refund>(refund_payment, {.timeout = 10s})
    .setting("payments-url")
    .setting("payments-key", {.is_secret = true});
}

} // namespace booking
