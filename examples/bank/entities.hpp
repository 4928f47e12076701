// A bank: accounts, and transfers between them.
#pragma once

#include "bank_messages.hpp"

#include <touchline/application.hpp>

namespace bank {

using touchline::decided;
using touchline::header;

/// The largest amount of one deposit or transfer.
inline constexpr int64_t max_cents = 1'000'000'000;

/// The balance of one customer. It never goes below zero.
struct account {
  static constexpr std::string_view kind = "account";
  using state = Account;
  using event = AccountEvent;
  using messages = touchline::message_list<Open, Deposit, GetBalance, Book>;

  static decided<event> decide(const state&, const Open&, const header&);
  static decided<event> decide(const state&, const Deposit&, const header&);
  static decided<event> decide(const state&, const GetBalance&, const header&);
  static decided<event> decide(const state&, const Book&, const header&);
  static void apply(state&, const event&);
};

/// A saga: debits one account, credits the other, and refunds the first if that fails.
struct transfer {
  static constexpr std::string_view kind = "transfer";
  using state = Transfer;
  using event = TransferEvent;
  using messages
    = touchline::message_list<StartTransfer, CancelTransfer, DeleteTransfer, GetTransfer, Booked>;

  static decided<event> decide(const state&, const StartTransfer&, const header&);
  static decided<event> decide(const state&, const CancelTransfer&, const header&);
  static decided<event> decide(const state&, const DeleteTransfer&, const header&);
  static decided<event> decide(const state&, const GetTransfer&, const header&);
  static decided<event> decide(const state&, const Booked&, const header&);
  static decided<event> decide(const state&, const touchline::timer_fired&, const header&);
  static void apply(state&, const event&);
};

/// Those entities, with a view, two routes and a schedule.
touchline::application bank_application();

} // namespace bank
