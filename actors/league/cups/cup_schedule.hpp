// When and where a cup plans its matches.
#pragma once

#include "actors/league/cups/cup_model.hpp"
#include "league/cups/tournament.hpp"
#include "touchline/phrase.hpp"

#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

/// Its arguments must outlive it.
class cup_schedule {
public:
  cup_schedule(const cup_parts& cup, const cup_model& model);

  /// A match as its round, or the tournament's timetable, plans it. It has no number.
  Fixture planned(const cups::needed_match& needed) const;

  /// A tournament's matches in a round, from 0, without their teams. Empty for any other cup.
  std::vector<Fixture> timetable_of(size_t round) const;

  /// Whether a tournament's last match ends on the day on which it starts.
  bool ends_by_midnight() const;

private:
  cup_parts cup_;
  const cup_model& model_;
  cups::tournament_timetable timetable_;
};

/// The name that the league gave a round, from 0, or else its default name.
phrase name_of_round(const cup_parts& cup, const cup_model& model, size_t round);

/// The name that the draw gave a group, from 0, or else its default name.
phrase name_of_group(const CupSetup& setup, size_t round, size_t group);

/// Gives a date to each matchday of the rounds that have none. They run from `start` to `end`, on
/// the same weekday if there are enough weeks, or weekly if `end` is empty. `plan` is the same
/// format as `plan_rounds` returns it.
std::optional<phrase> spread_dates(const cups::cup_format& plan, const std::string& start,
                                   const std::string& end, CupFormat& format);

} // namespace touchline::actors
