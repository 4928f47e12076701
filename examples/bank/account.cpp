#include "entities.hpp"

namespace bank {

namespace {

using decision = touchline::decision<AccountEvent>;
using touchline::refuse;

AccountEvent booked(int64_t cents) {
  AccountEvent event;
  event.set_booked_cents(cents);
  return event;
}

/// Records an event, and answers with the account as it is afterwards.
decision record_and_show(Account state, const AccountEvent& event) {
  account::apply(state, event);
  return decision{}.record(event).answer_with(state);
}

std::string no_account(const std::string& name) {
  return "There is no account " + name + '.';
}

} // namespace

decided<AccountEvent> account::decide(const state& current, const Open& open, const header&) {
  if (current.open())
    return refuse(touchline::ALREADY_EXISTS, "The account " + open.account() + " is already open.");
  event opened;
  opened.set_opened(true);
  return record_and_show(current, opened);
}

decided<AccountEvent> account::decide(const state& current, const Deposit& deposit, const header&) {
  if (!current.open())
    return refuse(touchline::NOT_FOUND, no_account(deposit.account()));
  if (deposit.cents() < 1 || deposit.cents() > max_cents)
    return refuse(touchline::INVALID_ARGUMENT, "Deposit 1 to 1,000,000,000 cents.");
  return record_and_show(current, booked(deposit.cents()));
}

decided<AccountEvent> account::decide(const state& current, const GetBalance& get, const header&) {
  if (!current.open())
    return refuse(touchline::NOT_FOUND, no_account(get.account()));
  return decision{}.answer_with(current);
}

// A refusal would become a dead letter, and the transfer would never hear of it. So the account
// declines with a message.
decided<AccountEvent> account::decide(const state& current, const Book& book, const header&) {
  Booked answer;
  answer.set_account(book.payer());
  answer.set_transfer(book.transfer());
  if (!current.open())
    answer.set_declined(no_account(book.account()));
  else if (current.cents() + book.cents() < 0)
    answer.set_declined("The balance is too low.");
  else
    return decision{}.record(booked(book.cents())).send(answer);
  return decision{}.send(answer);
}

void account::apply(state& current, const event& happened) {
  current.set_open(current.open() || happened.opened());
  current.set_cents(current.cents() + happened.booked_cents());
}

} // namespace bank
