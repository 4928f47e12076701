// A box office: a workflow holds seats in a show, waits for payment and charges a card.
#pragma once

#include "booking_messages.hpp"

#include <touchline/effect.hpp>
#include <touchline/query.hpp>
#include <touchline/workflow.hpp>

namespace booking {

using touchline::decided;
using touchline::effect_attempt;
using touchline::header;
using touchline::result_of_call;
using touchline::task;
using touchline::workflow;

/// The seats of one performance. Each is available, held or sold.
struct show {
  static constexpr std::string_view kind = "show";
  using state = Show;
  using event = ShowEvent;
  using messages = touchline::message_list<OpenShow, GetShow, Reserve, Release, Sell>;

  static decided<event> decide(const state&, const OpenShow&, const header&);
  static decided<event> decide(const state&, const GetShow&, const header&);
  static decided<event> decide(const state&, const Reserve&, const header&);
  static decided<event> decide(const state&, const Release&, const header&);
  static decided<event> decide(const state&, const Sell&, const header&);
  static void apply(state&, const event&);
};

/// One booking, from the hold to the sale or release of its seats.
task<> book(workflow<Booking>& w, Hold hold);

/// The effects, which call the payment service.
result_of_call<Charge> charge_card(const Charge& charge, const effect_attempt& attempt);
result_of_call<Refund> refund_payment(const Refund& refund, const effect_attempt& attempt);

/// The shows with free seats, and each customer's bookings.
void add_lists(touchline::application& app);
touchline::query_result<GetSpending> add_up_spending(const GetSpending& get,
                                                     touchline::query_context& query);

touchline::application booking_application();

} // namespace booking
