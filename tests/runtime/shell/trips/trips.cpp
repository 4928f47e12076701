#include "tests/runtime/shell/trips/trips.hpp"

#include "trips_messages.hpp"

#include <touchline/effect.hpp>
#include <touchline/workflow.hpp>

#include <fstream>
#include <type_traits>

namespace trips {
namespace {

using namespace std::chrono_literals;
using touchline::make;

int32_t (*&price_function())(int32_t) {
  static int32_t (*function)(int32_t) = nullptr;
  return function;
}

/// Appends a line to the ledger for each request that succeeds. No payment gets through for a stay
/// whose key begins with "offline".
template <class Request>
touchline::result_of_call<Request> ask_hotel(const Request& request,
                                             const touchline::effect_attempt& attempt) {
  if constexpr (std::is_same_v<Request, Pay>) {
    if (request.stay().starts_with("offline"))
      return touchline::try_again("The card reader is offline.");
    if (request.pounds() < 0)
      return touchline::refuse(touchline::INVALID_ARGUMENT, "The price is negative.");
  }
  if constexpr (std::is_same_v<Request, Reserve>)
    if (request.deposit() < 0)
      return touchline::refuse(touchline::INVALID_ARGUMENT, "The deposit is negative.");
  std::ofstream{attempt.setting("ledger"), std::ios::app}
    << request.stay() + ' ' + Request::descriptor()->name() + ' ' + attempt.idempotency_key + '\n';
  return {};
}

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives its caller's argument.
touchline::task<> book_stay(touchline::workflow_for<Book>& w, Book book) {
  w.answer();
  co_await w.require(make<Quote>({.stay = book.stay()}));
  if (book.nights() == 0)
    co_return w.fail(touchline::INVALID_ARGUMENT, "A stay needs at least one night.");
  const auto price = price_function()(book.nights());
  const auto deposit = book.nights() > 7 ? price / 10 : 0;
  co_await w.require(make<Reserve>({.stay = book.stay(), .deposit = deposit}));
  w.compensate(make<Release>({.stay = book.stay()}));
  co_await w.require(make<Pay>({.stay = book.stay(), .pounds = price - deposit}));
  co_await w.signal<Leave>();
}

touchline::task<> plan_trip(touchline::workflow_for<Plan>& w, Plan plan) {
  w.answer();
  co_await w.require(w.start(make<Book>({.stay = plan.trip() + "-out", .nights = 1})));
  co_await w.require(w.start(make<Book>({.stay = plan.trip() + "-back", .nights = 7})));
}
// NOLINTEND(performance-unnecessary-value-param)

} // namespace

int run_trips(int argc, char** argv, int32_t (*price_of)(int32_t nights)) {
  price_function() = price_of;
  touchline::application app{"trips", trips_messages()};
  app.workflow<plan_trip>()
    .workflow<book_stay>({.cancel_timeout = 1h})
    .effect<Quote>(ask_hotel<Quote>)
    .effect<Reserve>(ask_hotel<Reserve>)
    .effect<Release>(ask_hotel<Release>)
    .effect<Pay>(ask_hotel<Pay>)
    .setting("ledger");
  return touchline::run(app, argc, argv);
}

} // namespace trips
