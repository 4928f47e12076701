// A bank: accounts, and transfers between them.
#pragma once

#include "bank_messages.hpp"

namespace bank {

using touchline::make;
using touchline::refuse;

/// The largest amount of one deposit or transfer.
inline constexpr int64_t max_cents = 1'000'000'000;

/// The balance of one customer. It never goes below zero.
struct account : touchline::entity_for<AccountService, Account, AccountEvent> {
  static outcome<Open> decide(const state&, const Open&);
  static outcome<Deposit> decide(const state&, const Deposit&);
  static outcome<GetBalance> decide(const state&, const GetBalance&);
  static outcome<Book> decide(const state&, const Book&);
  static void apply(state&, const event&);
};

/// A saga: debits one account, credits the other, and refunds the first if that fails.
struct transfer : touchline::entity_for<TransferService, Transfer, TransferEvent> {
  static outcome<StartTransfer> decide(const state&, const StartTransfer&,
                                       const touchline::header&);
  static outcome<CancelTransfer> decide(const state&, const CancelTransfer&);
  static outcome<DeleteTransfer> decide(const state&, const DeleteTransfer&);
  static outcome<GetTransfer> decide(const state&, const GetTransfer&);
  static outcome<Booked> decide(const state&, const Booked&);
  static outcome<> decide(const state&, const touchline::timer_fired&);
  static void apply(state&, const event&);
};

/// Those entities, with a view, two routes and a schedule.
touchline::application bank_application();

} // namespace bank
