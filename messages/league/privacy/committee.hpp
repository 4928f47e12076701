// Committee roles. They are an account's duties, which add rights to those of a viewer or a club
// official: "treasurer", and "secretary:KEY" for each competition of a competition secretary.
#pragma once

#include "messages/runtime/accounts.hpp"

#include <string_view>

namespace touchline {

inline constexpr std::string_view treasurer_duty = "treasurer";
inline constexpr std::string_view secretary_duty_prefix = "secretary:";

/// The most duties that one account can have.
inline constexpr int max_account_duties = 64;

/// Whether an account manages a league's money: its treasurer, an administrator or an operator.
bool keeps_accounts(const Grant& who, std::string_view pyramid);

/// Whether an account is a competition secretary for a division or cup.
bool is_secretary_of(const Grant& who, std::string_view competition);

/// Whether an account is a competition secretary for any competition of a league.
bool is_secretary_in(const Grant& who, std::string_view pyramid);

/// Whether all players and free text are withheld from an account, because it is a treasurer and
/// has no other role that needs them.
bool sees_no_players(const Grant& who);

} // namespace touchline
