#include "entities.hpp"

namespace bank {

namespace {

constexpr const char* delay_timer = "start";

TransferEvent reached(Stage stage, const std::string& reason = {}) {
  return make<TransferEvent>({.stage = stage, .reason = reason});
}

Book booking(const StartTransfer& order, const std::string& account, int64_t cents) {
  return make<Book>(
    {.account = account, .cents = cents, .payer = order.account(), .transfer = order.transfer()});
}

Book debit(const StartTransfer& order) {
  return booking(order, order.account(), -order.cents());
}

} // namespace

transfer::outcome<StartTransfer> transfer::decide(const state& current, const StartTransfer& order,
                                                  const touchline::header& head) {
  if (current.stage() != UNKNOWN)
    return refuse(touchline::ALREADY_EXISTS,
                  "A transfer with this name already exists. Choose another name.");
  if (order.cents() < 1 || order.cents() > max_cents)
    return refuse(touchline::INVALID_ARGUMENT, "Transfer 1 to 1,000,000,000 cents.");
  if (order.to().empty() || order.to() == order.account())
    return refuse(touchline::INVALID_ARGUMENT, "Name another account in the field `to`.");
  const auto started
    = make<event>({.order = order, .stage = order.delay_seconds() > 0 ? WAITING : DEBITING});
  if (started.stage() == DEBITING)
    return record(started).send(debit(order));
  const auto due_ms = head.time_ms + int64_t{1'000} * order.delay_seconds();
  return record(started).start_timer(delay_timer, due_ms);
}

transfer::outcome<> transfer::decide(const state& current, const touchline::timer_fired& timer) {
  // After a rollback, a timer of a newer version could arrive here.
  if (timer.name != delay_timer)
    return refuse(touchline::UNSUPPORTED, "Unknown timer " + timer.name + '.');
  return record(reached(DEBITING)).send(debit(current.order()));
}

transfer::outcome<CancelTransfer> transfer::decide(const state& current, const CancelTransfer&) {
  if (current.stage() != WAITING)
    return refuse(touchline::CONFLICT, "Only a transfer that is still waiting can be cancelled.");
  return record(reached(CANCELLED)).cancel_timer(delay_timer);
}

// A deleted entity drops its messages, so a transfer that waits for a booking must stay.
transfer::outcome<DeleteTransfer> transfer::decide(const state& current, const DeleteTransfer&) {
  if (current.stage() != COMPLETED && current.stage() != FAILED && current.stage() != CANCELLED)
    return refuse(touchline::CONFLICT, "Only a transfer that has ended can be deleted.");
  return delete_entity();
}

transfer::outcome<GetTransfer> transfer::decide(const state& current, const GetTransfer&) {
  if (current.stage() == UNKNOWN)
    return refuse(touchline::NOT_FOUND, "There is no such transfer.");
  return current;
}

// Each message takes effect once, so no step needs to check for repetitions.
transfer::outcome<Booked> transfer::decide(const state& current, const Booked& booked) {
  const auto& order = current.order();
  if (current.stage() == REFUNDING)
    return record(reached(FAILED, current.reason()));
  if (current.stage() == DEBITING && booked.declined().empty())
    return record(reached(CREDITING)).send(booking(order, order.to(), order.cents()));
  if (current.stage() == DEBITING)
    return record(reached(FAILED, booked.declined()));
  if (booked.declined().empty())
    return record(reached(COMPLETED));
  return record(reached(REFUNDING, booked.declined()))
    .send(booking(order, order.account(), order.cents()));
}

void transfer::apply(state& current, const event& happened) {
  if (happened.has_order())
    *current.mutable_order() = happened.order();
  current.set_stage(happened.stage());
  current.set_reason(happened.reason());
}

} // namespace bank
