// Enforces the limits on leagues that sign up, and schedules the checks for unused ones. Address:
// sign-up-register/all. It belongs to no league, and stores no email address.
#pragma once

#include "actors/league/sign_up/sign_up_register.pb.h"
#include "messages/league/administration/sign_up.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// The account that a sign-up creates. A team's account is named after its key, which never has a
/// dot unless a program chose it.
inline std::string first_administrator(const std::string& pyramid) {
  return pyramid + "/league.admin";
}

/// The refusal at `hosting.max-leagues`.
refusal no_room_for_leagues();

/// The kind "sign-up-register" of the context "sign-up".
struct sign_up_register {
  static constexpr std::string_view kind = "sign-up-register";
  using state = SignUpRegisterState;
  using event = SignUpRegisterEvent;
  using messages = message_list<SignUpClaim, SignUpRelease, SignUpCount, SignUpList, ExpiryReview>;

  /// FORBIDDEN at a limit, and ALREADY_EXISTS if another sign-up has the key.
  static decided<event> decide(const state&, const SignUpClaim&, const header&);

  /// NOT_FOUND for a league that did not sign up.
  static decided<event> decide(const state&, const SignUpRelease&, const header&);

  static decided<event> decide(const state&, const SignUpCount&, const header&);
  static decided<event> decide(const state&, const SignUpList&, const header&);

  /// Refuses to expire a league before the date in its warning has certainly passed.
  static decided<event> decide(const state&, const ExpiryReview&, const header&);

  static void apply(state&, const event&);

  /// expiry.run, for the league whose check is due first.
  static std::optional<standing_effect> wanted_effect(const state&, const std::string& key);
};

} // namespace touchline::actors
