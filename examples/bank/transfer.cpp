#include "entities.hpp"

namespace bank {

namespace {

using decision = touchline::decision<TransferEvent>;
using touchline::refuse;

constexpr const char* start_timer = "start";

TransferEvent reached(Stage stage, const std::string& reason = {}) {
  TransferEvent event;
  event.set_stage(stage);
  event.set_reason(reason);
  return event;
}

Book booking(const StartTransfer& order, const std::string& account, int64_t cents) {
  Book book;
  book.set_account(account);
  book.set_cents(cents);
  book.set_payer(order.account());
  book.set_transfer(order.transfer());
  return book;
}

Book debit(const StartTransfer& order) {
  return booking(order, order.account(), -order.cents());
}

} // namespace

decided<TransferEvent> transfer::decide(const state& current, const StartTransfer& order,
                                        const header& head) {
  if (current.stage() != UNKNOWN)
    return refuse(touchline::ALREADY_EXISTS,
                  "A transfer with this name already exists. Choose another name.");
  if (order.cents() < 1 || order.cents() > max_cents)
    return refuse(touchline::INVALID_ARGUMENT, "Transfer 1 to 1,000,000,000 cents.");
  if (order.to().empty() || order.to() == order.account())
    return refuse(touchline::INVALID_ARGUMENT, "Name another account in the field `to`.");
  auto started = reached(order.delay_seconds() > 0 ? WAITING : DEBITING);
  *started.mutable_order() = order;
  if (started.stage() == DEBITING)
    return decision{}.record(started).send(debit(order));
  const auto due_ms = head.time_ms + int64_t{1'000} * order.delay_seconds();
  return decision{}.record(started).start_timer(start_timer, due_ms);
}

decided<TransferEvent> transfer::decide(const state& current, const touchline::timer_fired& timer,
                                        const header&) {
  // After a rollback, a timer of a newer version could arrive here.
  if (timer.name != start_timer)
    return refuse(touchline::UNSUPPORTED, "Unknown timer " + timer.name + '.');
  return decision{}.record(reached(DEBITING)).send(debit(current.order()));
}

decided<TransferEvent> transfer::decide(const state& current, const CancelTransfer&,
                                        const header&) {
  if (current.stage() != WAITING)
    return refuse(touchline::CONFLICT, "Only a transfer that is still waiting can be cancelled.");
  return decision{}.record(reached(CANCELLED)).cancel_timer(start_timer);
}

// A deleted entity drops its messages, so a transfer that waits for a booking must stay.
decided<TransferEvent> transfer::decide(const state& current, const DeleteTransfer&,
                                        const header&) {
  if (current.stage() != COMPLETED && current.stage() != FAILED && current.stage() != CANCELLED)
    return refuse(touchline::CONFLICT, "Only a transfer that has ended can be deleted.");
  return decision{}.delete_entity();
}

decided<TransferEvent> transfer::decide(const state& current, const GetTransfer&, const header&) {
  if (current.stage() == UNKNOWN)
    return refuse(touchline::NOT_FOUND, "There is no such transfer.");
  return decision{}.answer_with(current);
}

// Each message takes effect once, so no step needs to check for repetitions.
decided<TransferEvent> transfer::decide(const state& current, const Booked& booked, const header&) {
  const auto& order = current.order();
  if (current.stage() == REFUNDING)
    return decision{}.record(reached(FAILED, current.reason()));
  if (current.stage() == DEBITING && booked.declined().empty())
    return decision{}.record(reached(CREDITING)).send(booking(order, order.to(), order.cents()));
  if (current.stage() == DEBITING)
    return decision{}.record(reached(FAILED, booked.declined()));
  if (booked.declined().empty())
    return decision{}.record(reached(COMPLETED));
  return decision{}
    .record(reached(REFUNDING, booked.declined()))
    .send(booking(order, order.account(), order.cents()));
}

void transfer::apply(state& current, const event& happened) {
  if (happened.has_order())
    *current.mutable_order() = happened.order();
  current.set_stage(happened.stage());
  current.set_reason(happened.reason());
}

} // namespace bank
