#include "messages/league/privacy/committee.hpp"

#include "messages/league/privacy/account_rights.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/access_policy.hpp"

#include <algorithm>
#include <string>

namespace touchline {

namespace {

bool has_duty(const Grant& who, std::string_view duty) {
  return std::ranges::find(who.duties(), duty) != who.duties().end();
}

bool has_competitions(const Grant& who) {
  return std::ranges::any_of(
    who.duties(), [](const std::string& duty) { return duty.starts_with(secretary_duty_prefix); });
}

} // namespace

bool keeps_accounts(const Grant& who, std::string_view pyramid) {
  return policy().sees_all(who, pyramid)
         || (has_duty(who, treasurer_duty) && belongs_to(who, pyramid));
}

bool is_secretary_of(const Grant& who, std::string_view competition) {
  return !who.duties().empty()
         && has_duty(who, std::string{secretary_duty_prefix}.append(competition))
         && belongs_to(who, pyramid_of(competition));
}

bool is_secretary_in(const Grant& who, std::string_view pyramid) {
  return has_competitions(who) && belongs_to(who, pyramid);
}

bool sees_no_players(const Grant& who) {
  return who.role() == VIEWER && has_duty(who, treasurer_duty) && !has_competitions(who);
}

} // namespace touchline
