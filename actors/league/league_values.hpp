// Checks of the values that a league's clubs, grounds and calendars share.
#pragma once

#include "actors/league/season_phrases.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/error.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace touchline::actors {

using text_list = google::protobuf::RepeatedPtrField<std::string>;

/// Teams of one club or ground.
inline constexpr int max_listed_team_ids = 256;

/// What is wrong with a list of team ids ("KEY" or "OLD/KEY"), if anything.
std::optional<phrase> check_team_ids(const text_list& ids);

/// Refuses weekdays and a time in a range of dates that is not a closure.
std::optional<phrase> check_whole_dates(const DateRange& range);

/// What is wrong with a range of dates, if anything.
std::optional<phrase> check_date_range(const DateRange& range);

/// Whether a date, "YYYY-MM-DD", is in a range.
bool is_in_range(const DateRange& range, const std::string& date);

/// A name without case, accents and punctuation: two names with the same result are the same name.
std::string comparable_name(std::string_view name);

/// Whether two names have the same comparable name. Quick for most names that differ.
bool is_same_name(std::string_view a, std::string_view b);

/// Removes the team ids or accounts in `gone` from `ids`.
void remove_all(text_list& ids, const text_list& gone);

/// Refuses a command whose sender saw another revision of `name` than the present one.
template <class Message>
std::optional<refusal> check_revision(const Message& message, uint32_t present,
                                      const phrase& name) {
  if (!message.has_revision() || message.revision() == present)
    return std::nullopt;
  return refusal{CONFLICT, changed_by_someone_else(name)};
}

} // namespace touchline::actors
