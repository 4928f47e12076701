// The messages that the workflow calls with.
#pragma once

#include "booking_messages.hpp"

namespace booking {

inline Reserve reserve(const Hold& hold) {
  Reserve message;
  message.set_show(hold.show());
  message.set_booking(hold.booking());
  message.set_seats(hold.seats());
  return message;
}

inline Release release(const Hold& hold) {
  Release message;
  message.set_show(hold.show());
  message.set_booking(hold.booking());
  return message;
}

inline Sell sell(const Hold& hold) {
  Sell message;
  message.set_show(hold.show());
  message.set_booking(hold.booking());
  return message;
}

inline Charge charge(const Pay& pay, int64_t cents) {
  Charge message;
  message.set_card(pay.card());
  message.set_customer(pay.customer());
  message.set_cents(cents);
  return message;
}

inline Refund refund(const Receipt& receipt) {
  Refund message;
  message.set_payment(receipt.payment());
  return message;
}

} // namespace booking
