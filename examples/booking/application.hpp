// A box office: a workflow holds seats in a show, waits for payment and charges a card.
#pragma once

#include "booking_messages.hpp"

#include <touchline/effect.hpp>
#include <touchline/query.hpp>
#include <touchline/workflow.hpp>

namespace booking {

using touchline::effect_attempt;
using touchline::make;
using touchline::result_of_call;
using touchline::task;
using touchline::workflow_for;

/// The seats of one performance. Each is available, held or sold.
struct show : touchline::entity_for<ShowService, Show, ShowEvent> {
  static outcome<OpenShow> decide(const state&, const OpenShow&);
  static outcome<GetShow> decide(const state&, const GetShow&);
  static outcome<Reserve> decide(const state&, const Reserve&);
  static outcome<Release> decide(const state&, const Release&);
  static outcome<Sell> decide(const state&, const Sell&);
  static void apply(state&, const event&);
};

/// One booking, from the hold to the sale or release of its seats.
task<> book(workflow_for<Hold>& w, Hold hold);

/// A cancellation waits for an open charge however long it takes, because a refund needs its
/// receipt.
inline constexpr touchline::workflow_options booking_options{
  .expire_after = std::chrono::days{30},
  .cancelled_by = touchline::number_of<Cancel>,
  .cancel_timeout = touchline::no_timeout};

/// The effects, which call the payment service.
result_of_call<Charge> charge_card(const Charge& charge, const effect_attempt& attempt);
result_of_call<Refund> refund_payment(const Refund& refund, const effect_attempt& attempt);

/// The shows with free seats, and each customer's bookings.
void add_lists(touchline::application& app);
touchline::query_result<GetSpending> add_up_spending(const GetSpending& get,
                                                     touchline::query_context& query);

touchline::application booking_application();

} // namespace booking
