#include "application.hpp"

namespace booking {

using touchline::rows;

constexpr touchline::view<Offer> offers{"offers"};
constexpr touchline::view<Booking> by_customer{"bookings-by-customer"};

void add_lists(touchline::application& app) {
  app.view(offers, "show", [](const std::string& key, const Show& seats) {
    const auto offer = make<Offer>({.show = key, .available = seats.available()});
    return seats.available() > 0 ? rows<Offer>{{key, offer}} : rows<Offer>{};
  });
  app.view(by_customer, "booking", [](const std::string&, const Booking& status) {
    return rows<Booking>{{status.hold().customer(), status}};
  });
  app.list<ListShows>(offers).list<ListBookings>(by_customer);
}

touchline::query_result<GetSpending> add_up_spending(const GetSpending& get,
                                                     touchline::query_context& query) {
  Spending sum;
  const auto read = query.views().each(by_customer, {.prefix = get.customer()}, [&](Booking& x) {
    if (x.stage() == Booking::CONFIRMED)
      sum.set_cents(sum.cents() + x.cents());
    return true;
  });
  return read.map([&] { return sum; });
}

} // namespace booking
