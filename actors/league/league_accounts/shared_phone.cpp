// The telephone number that an account's holder shares with the officials of their matches.
#include "actors/league/league_accounts/league_accounts.hpp"

#include <algorithm>
#include <cstddef>
#include <string>

namespace touchline::actors {

namespace {

constexpr size_t max_phone_characters = 30;
constexpr int min_phone_digits = 5;

bool is_phone_number(const std::string& text) {
  return text.size() <= max_phone_characters
         && text.find_first_not_of("0123456789 +-/().") == std::string::npos
         && std::ranges::count_if(text, [](char x) { return x >= '0' && x <= '9'; })
              >= min_phone_digits;
}

} // namespace

decided<IdentityEvent> league_accounts::decide(const state& account, const PhoneShare& message,
                                               const header&) {
  decision<event> result;
  if (message.phone() == account.shared_phone().phone())
    return result;
  if (!account.has_password())
    return refuse(CONFLICT, phrase("account.phone-without-holder",
                                   "Accept the account's invitation before you share a telephone "
                                   "number."));
  if (!message.phone().empty() && !is_phone_number(message.phone()))
    return refuse(INVALID_ARGUMENT,
                  phrase("account.phone-not-valid",
                         "This is not a valid telephone number. Enter one such as 07700 900123."));
  auto& shared = *result.events.emplace_back().mutable_phone_shared();
  shared.set_name(account.rights().name());
  shared.set_phone(message.phone());
  return result;
}

decided<IdentityEvent> league_accounts::decide(const state& account, const PhoneGet&,
                                               const header&) {
  OwnPhone reply;
  reply.set_phone(account.shared_phone().phone());
  return decision<event>{}.answer_with(reply);
}

} // namespace touchline::actors
