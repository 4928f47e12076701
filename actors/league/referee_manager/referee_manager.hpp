// The dates on which a league's referees are unavailable. Address: referee-manager/PYRAMID.
#pragma once

#include "actors/league/referee_manager/referee_manager.pb.h"
#include "messages/league/matches/referees.hpp"
#include "messages/league/privacy/retention.hpp"
#include "messages/league/values.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// Referees of one league who have unavailable dates, and separate periods of one referee.
inline constexpr int max_unavailable_referees = 2'048;
inline constexpr int max_unavailable_periods = 128;

/// The context "referee-manager".
struct referee_manager {
  static constexpr std::string_view kind = "referee-manager";
  using state = RefereeManagerState;
  using event = RefereeManagerEvent;
  using messages
    = message_list<AvailabilitySet, AvailabilityGet, AvailabilityList, InfoAccountDeleted>;

  /// Refuses an account of another league, so that nobody can fill this league's list.
  static decided<event> decide(const state&, const AvailabilitySet&, const header&);

  static decided<event> decide(const state&, const AvailabilityGet&, const header&);
  static decided<event> decide(const state&, const AvailabilityList&, const header&);

  /// Forgets the account's dates.
  static decided<event> decide(const state&, const InfoAccountDeleted&, const header&);

  static void apply(state&, const event&);
};

/// A referee's dates with their revision. The list is empty if none are stored.
Availability availability_of(const RefereeManagerState& state, const std::string& account);

/// The same dates in the type that calendars and grounds use.
DateRange as_date_range(const UnavailableDates& dates);

/// Whether a referee is unavailable on a date, "YYYY-MM-DD".
bool is_unavailable(const Availability& referee, const std::string& date);

} // namespace touchline::actors
