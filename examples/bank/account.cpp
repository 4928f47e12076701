#include "entities.hpp"

namespace bank {

namespace {

std::string no_account(const std::string& name) {
  return "There is no account " + name + '.';
}

} // namespace

account::outcome<Open> account::decide(const state& current, const Open& open) {
  if (current.open())
    return refuse(touchline::ALREADY_EXISTS, "The account " + open.account() + " is already open.");
  return record(make<event>({.opened = true}));
}

account::outcome<Deposit> account::decide(const state& current, const Deposit& deposit) {
  if (!current.open())
    return refuse(touchline::NOT_FOUND, no_account(deposit.account()));
  if (deposit.cents() < 1 || deposit.cents() > max_cents)
    return refuse(touchline::INVALID_ARGUMENT, "Deposit 1 to 1,000,000,000 cents.");
  return record(make<event>({.booked_cents = deposit.cents()}));
}

account::outcome<GetBalance> account::decide(const state& current, const GetBalance& get) {
  if (!current.open())
    return refuse(touchline::NOT_FOUND, no_account(get.account()));
  return current;
}

// A refusal would become a dead letter, and the transfer would never hear of it. So the account
// declines with a message.
account::outcome<Book> account::decide(const state& current, const Book& book) {
  auto answer = make<Booked>({.account = book.payer(), .transfer = book.transfer()});
  if (!current.open())
    answer.set_declined(no_account(book.account()));
  else if (current.cents() + book.cents() < 0)
    answer.set_declined("The balance is too low.");
  else
    return record(make<event>({.booked_cents = book.cents()})).send(answer);
  return send(answer);
}

void account::apply(state& current, const event& happened) {
  current.set_open(current.open() || happened.opened());
  current.set_cents(current.cents() + happened.booked_cents());
}

} // namespace bank
